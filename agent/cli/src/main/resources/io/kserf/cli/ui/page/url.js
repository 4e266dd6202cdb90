// What the user has chosen is kept in the page's URL: it outlives a reload, and can be sent to others.

export function readFromUrl(key) {
  return new URL(location).searchParams.getAll(key);
}

export function keepInUrl(key, values) {
  const url = new URL(location);
  url.searchParams.delete(key);
  values.forEach((value) => url.searchParams.append(key, value));
  history.replaceState(null, '', url);
}
