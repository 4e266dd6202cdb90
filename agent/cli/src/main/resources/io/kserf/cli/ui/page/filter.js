import {shortKey} from './dom.js';
import {nearest} from './trips.js';
import {compareVersions} from './versions.js';

// A filter is a list of terms that must all match. `zone=a` matches a whole value, `zone=` any value, and `zone!=a` any other value
// or none. `<`, `<=`, `>` and `>=` compare versions or numbers. `near=web1` matches the members nearest to web1. Any other term
// matches a part of the name or address. Spaces need double quotes, as in `zone="a b"`, and a quote within quotes is doubled.

/** @param members the candidates for `near` */
export function parse(text, members = []) {
  const words = text.match(/(?:"[^"]*"?|[^\s"])+/g) ?? [];
  return words.map((word) => term(word.replace(/"((?:[^"]|"")*)"?/g, (_, quoted) => quoted.replaceAll('""', '"')), members));
}

function term(word, members) {
  const [, key, operator, value] = /^(.+?)(!=|<=|>=|=|<|>)(.*)$/s.exec(word) ?? [];
  if (!key) {
    return {word, part: word.toLowerCase()};
  }
  return key === 'near' && operator === '='
    ? {word, key, operator, value, names: namesNear(value, members)}
    : {word, key, operator, value};
}

/** Whether the filter demands this value. */
export function demands(terms, key, value) {
  return terms.some((term) => term.key === key && term.operator === '=' && term.value === value);
}

const MAX_NEAR = 100;

function namesNear(name, members) {
  const center = members.find((member) => member.name === name);
  return new Set(center && [name, ...nearest(center, members, MAX_NEAR - 1).map((member) => member.name)]);
}

export function matches(member, terms) {
  return terms.every(({key, operator, value, part, names}) => {
    if (key === undefined) {
      return member.name.toLowerCase().includes(part) || member.addr.includes(part);
    }
    if (names) {
      return names.has(member.name);
    }
    const actual = valueOf(member, key);
    return operator in COMPARISONS
      ? COMPARISONS[operator](compareVersions(actual, value))
      : (value === '' ? actual !== undefined : actual === value) === (operator === '=');
  });
}

/** All comparisons are false for undefined. */
const COMPARISONS = {
  '<': (difference) => difference < 0,
  '<=': (difference) => difference <= 0,
  '>': (difference) => difference > 0,
  '>=': (difference) => difference >= 0,
};

function valueOf(member, key) {
  if (key === 'status') {
    return member.status;
  }
  // The table shows topology.kubernetes.io/zone as zone.
  const tag = Object.hasOwn(member.tags, key) ? key : Object.keys(member.tags).find((name) => shortKey(name) === key);
  return tag === undefined ? undefined : member.tags[tag];
}

/** Returns the filter with this value as the only one for its key, or without the value if the filter had it. */
export function toggle(text, key, value) {
  const terms = parse(text);
  const words = terms.filter((term) => term.key !== key).map((term) => term.word);
  if (!demands(terms, key, value)) {
    words.push(`${key}=${value}`);
  }
  return words.map((word) => (/[\s"]/.test(word) ? `"${word.replaceAll('"', '""')}"` : word)).join(' ');
}
