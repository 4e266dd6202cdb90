import {distance, median, sample} from './layout.js';

/** More points than this cannot be told apart, and take too long to draw. */
export const MAX_POINTS = 200;

const MAX_VALUES = 24;
const CENTRES = 10;

/** Members that are looked at to find groups, and the place of each group: all would take too long for each change. */
const SAMPLES = 200;
const SAMPLES_OF_GROUP = 40;

let centres = [];

/**
 * Folds members into groups by a tag: the chosen one, or that which explains their places best. If there is none, groups are
 * around some members. A group looks like a member, with its `size`, and the `key` and `value` of the filter for it.
 *
 * @param members with coordinates
 */
export function fold(members, chosen) {
  const key = chosen || bestTag(sample(members, SAMPLES));
  const groups = key ? Map.groupBy(members, (member) => member.tags[key]) : aroundCentres(members);
  return [...groups].map(([value, group]) => {
    const choice = key && value !== undefined ? {key, value} : {key: 'near', value: value ?? group[0].name};
    const failed = group.filter((member) => member.status === 'failed').length;
    return {
      ...choice,
      name: `${choice.key}=${choice.value}`,
      size: group.length,
      failed,
      status: failed ? 'failed' : 'alive',
      coordinate: {vec: median(sample(group, SAMPLES_OF_GROUP).map((member) => member.coordinate.vec))},
    };
  });
}

/** The tag whose values have members near to each other; undefined if none halves the distances. Of two alike, that with fewer values. */
function bestTag(members) {
  const apart = spreadOf(members);
  const keys = new Set(members.flatMap((member) => Object.keys(member.tags)));
  let best;
  let least = apart / 2;
  for (const key of keys) {
    const groups = Map.groupBy(members, (member) => member.tags[key]);
    if (groups.size > 1 && groups.size <= MAX_VALUES) {
      const within = [...groups.values()].reduce((sum, group) => sum + group.length * spreadOf(group), 0) / members.length;
      const cost = within + (apart * groups.size) / 100;
      if (cost < least) {
        least = cost;
        best = key;
      }
    }
  }
  return best;
}

/** The median distance from the middle: a few absurd coordinates do not change it. */
function spreadOf(members) {
  const vectors = members.map((member) => member.coordinate.vec);
  const middle = median(vectors);
  return median(vectors.map((vector) => [distance(vector, middle)]))[0];
}

/** Each centre is the farthest from those before it. They are kept as long as they are there, so that groups stay the same. */
function aroundCentres(members) {
  const byName = new Map(members.map((member) => [member.name, member]));
  if (centres.length === 0 || !centres.every((name) => byName.has(name))) {
    const candidates = sample(members, SAMPLES);
    const nearest = candidates.map(() => Infinity);
    centres = [candidates[0].name];
    while (centres.length < CENTRES) {
      const last = byName.get(centres.at(-1)).coordinate.vec;
      candidates.forEach((member, i) => {
        nearest[i] = Math.min(nearest[i], distance(member.coordinate.vec, last));
      });
      centres.push(candidates[nearest.indexOf(Math.max(...nearest))].name);
    }
  }
  const places = centres.map((name) => byName.get(name).coordinate.vec);
  return Map.groupBy(members, (member) => {
    const distances = places.map((place) => distance(place, member.coordinate.vec));
    return centres[distances.indexOf(Math.min(...distances))];
  });
}
