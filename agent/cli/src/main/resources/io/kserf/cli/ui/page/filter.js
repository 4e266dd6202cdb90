import {nearest} from './layout.js';
import {compareVersions} from './versions.js';

// The filter line: words, all of which must match. `status=failed` and `zone=a` match a whole value, `zone=` any, `zone!=a` all
// others and none; `version<0.2`, `<=`, `>` and `>=` compare versions or numbers; `near=web1` matches the members nearest to
// web1; other words a part of the name or address. Blanks are in double quotes, as in `zone="a b"`, and a quote there is doubled.

/** @param members among which those near to one are looked for */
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
  const centre = members.find((member) => member.name === name);
  return new Set(centre && [name, ...nearest(centre, members, MAX_NEAR - 1).map((member) => member.name)]);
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

/** None holds for undefined. */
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
  return Object.hasOwn(member.tags, key) ? member.tags[key] : undefined;
}

/** The filter with this value as the only one of its key, or without it if it was there. */
export function toggle(text, key, value) {
  const terms = parse(text);
  const words = terms.filter((term) => term.key !== key).map((term) => term.word);
  if (!demands(terms, key, value)) {
    words.push(`${key}=${value}`);
  }
  return words.map((word) => (/[\s"]/.test(word) ? `"${word.replaceAll('"', '""')}"` : word)).join(' ');
}

/**
 * How many members have each status and each value of a tag: a Map of Maps. The filter applies, except for its words of the
 * same key, so that the other values can be chosen. Tags that offer no choice, or too many, are left out.
 */
export function count(members, terms) {
  const counts = new Map([['status', new Map()]]);
  const add = (key, value, missed) => {
    let values = counts.get(key);
    if (!values) {
      counts.set(key, (values = new Map()));
    }
    values.set(value, (values.get(value) ?? 0) + (missed.every((term) => term.key === key) ? 1 : 0));
  };
  for (const member of members) {
    const missed = terms.filter((term) => !matches(member, [term]));
    add('status', member.status, missed);
    for (const key in member.tags) {
      if (key !== 'status') {
        add(key, member.tags[key], missed);
      }
    }
  }
  for (const [key, values] of counts) {
    values.delete('');
    const isChoice =
      values.size === 1 ? members.some((member) => !values.has(member.tags[key])) : values.size > 1 && values.size <= MAX_CHOICES;
    if (key !== 'status' && !isChoice) {
      counts.delete(key);
    }
  }
  return counts;
}

const MAX_CHOICES = 12;
