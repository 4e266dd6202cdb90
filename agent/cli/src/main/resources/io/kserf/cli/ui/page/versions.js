/**
 * Less than 0 if the first version is the older one: 1.9 is older than 1.10, 1.0-rc1 older than 1.0, and that the same as v1.0.0.
 * Undefined if one of them is neither a version nor a number.
 */
export function compareVersions(a, b) {
  const [first, second] = [a, b].map(parts);
  if (!first || !second) {
    return undefined;
  }
  for (let i = 0; i < Math.max(first.length, second.length); i++) {
    const difference = compareParts(first[i] ?? '0', second[i] ?? '0');
    if (difference) {
      return difference;
    }
  }
  return 0;
}

/** Numbers and words. What follows a plus does not count. */
const parts = (version) => (/^v?\d/.test(version) ? version.replace(/^v|\+.*/g, '').match(/\d+|[a-z]+/gi) : undefined);

function compareParts(a, b) {
  const [first, second] = [a, b].map((part) => (/\d/.test(part) ? Number(part) : -1));
  return first - second || (first < 0 ? a.localeCompare(b) : 0);
}
