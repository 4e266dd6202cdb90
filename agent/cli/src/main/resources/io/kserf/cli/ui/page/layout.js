/**
 * Places members on a plane, so that their distances are the round trips that their network coordinates predict, in seconds.
 * A coordinate has eight dimensions: the plane is that of the two in which the members differ most (principal components).
 * It is then turned, and mirrored if need be, so that members stay near `previous`. Without heights, which are the same on
 * the way to all others.
 *
 * @param members with coordinates
 * @param previous Map of names to points [x, y]
 * @return a Map of names to points, the centre is [0, 0]
 */
export function place(members, previous) {
  const vectors = members.map((member) => member.coordinate.vec);
  const middle = median(vectors);
  const centred = withoutOutliers(vectors.map((vector) => vector.map((x, i) => x - middle[i])));
  const covariance = middle.map((_, i) => middle.map((_, j) => sum(centred, (vector) => vector[i] * vector[j])));
  const [first, second] = principalAxes(covariance);
  const points = new Map(
    members.map((member, i) => [member.name, [dot(centred[i], first), dot(centred[i], second)]]),
  );
  return turn(points, previous.size > 1 ? previous : firstOrientation([...points.keys()].sort()));
}

/** In seconds. No two places on Earth are so far apart by cable: the coordinate is wrong, or a satellite is on the way. */
const ABSURD = 0.3;

/** Absurd places of few members, which would leave a single point for the others, are drawn this many times as far as those. */
const FARTHEST = 2;

function withoutOutliers(vectors) {
  const lengths = vectors.map((vector) => Math.sqrt(dot(vector, vector)));
  const few = Math.max(1, Math.floor(vectors.length / 20));
  const limit = FARTHEST * (lengths.toSorted((a, b) => b - a)[few] ?? 0);
  return vectors.map((vector, i) =>
    limit > 0 && lengths[i] > Math.max(ABSURD, limit) ? vector.map((x) => (x * limit) / lengths[i]) : vector);
}

const ITERATIONS = 30;

/** By orthogonal iteration. */
function principalAxes(matrix) {
  let first = normalized(matrix.map((_, i) => 1 / (i + 1)));
  let second = normalized(matrix.map((_, i) => (i % 2 ? 1 : -1)));
  for (let i = 0; i < ITERATIONS; i++) {
    first = normalized(matrix.map((row) => dot(row, first)), first);
    const next = matrix.map((row) => dot(row, second));
    const along = dot(next, first);
    second = normalized(next.map((x, j) => x - along * first[j]), second);
  }
  return [first, second];
}

function normalized(vector, otherwise = vector) {
  const length = Math.sqrt(dot(vector, vector));
  return length > 0 ? vector.map((x) => x / length) : otherwise;
}

/** The first member by name is on the left, the last on the right, and the one in the middle above. */
function firstOrientation(names) {
  return new Map([
    [names[names.length >> 1], [0, -1]],
    [names.at(0), [-1, 0]],
    [names.at(-1), [1, 0]],
  ]);
}

/** Turns the points to where they are nearest to the others (orthogonal Procrustes problem). */
function turn(points, target) {
  const common = [...points.keys()].filter((name) => target.has(name));
  const rotation = (mirror) => {
    const pairs = common.map((name) => [points.get(name), target.get(name)]);
    const cos = sum(pairs, ([[x, y], [u, v]]) => x * u + mirror * y * v);
    const sin = sum(pairs, ([[x, y], [u, v]]) => x * v - mirror * y * u);
    return {mirror, cos, sin, length: Math.hypot(cos, sin)};
  };
  const plain = rotation(1);
  const mirrored = rotation(-1);
  const {mirror, cos, sin, length} = mirrored.length > plain.length ? mirrored : plain;
  if (length === 0) {
    return points;
  }
  const turned = ([x, y]) => [(cos * x - sin * mirror * y) / length, (sin * x + cos * mirror * y) / length];
  return new Map([...points].map(([name, point]) => [name, turned(point)]));
}

/**
 * Moves points on the screen apart that hide each other, as the members of a zone may be too near to each other for the scale.
 *
 * @param points a list of [x, y] in pixels, changed in place
 * @param size of the picture, in which they stay, as [width, height]
 */
export function spread(points, distance, size) {
  for (let round = 0; round < SPREAD_ROUNDS; round++) {
    for (let i = 0; i < points.length; i++) {
      for (let j = i + 1; j < points.length; j++) {
        separate(points[i], points[j], distance, i + j);
      }
    }
    for (const point of points) {
      size.forEach((length, axis) => {
        point[axis] = Math.max(distance / 2, Math.min(point[axis], length - distance / 2));
      });
    }
  }
}

const SPREAD_ROUNDS = 40;

function separate(a, b, distance, direction) {
  let dx = b[0] - a[0];
  let dy = b[1] - a[1];
  if (dx * dx + dy * dy >= distance * distance) {
    return;
  }
  if (dx === 0 && dy === 0) {
    dx = Math.cos(direction);
    dy = Math.sin(direction);
  }
  const actual = Math.hypot(dx, dy);
  const push = (distance - actual) / actual / 3;
  a[0] -= dx * push;
  a[1] -= dy * push;
  b[0] += dx * push;
  b[1] += dy * push;
}

const dot = (a, b) => a.reduce((total, x, i) => total + x * b[i], 0);
const sum = (list, value) => list.reduce((total, item) => total + value(item), 0);

/** The round trip between two members in seconds, as `kserf rtt` estimates it. */
export function roundTrip(a, b) {
  const raw = distance(a.vec, b.vec) + a.height + b.height;
  const adjusted = raw + a.adjustment + b.adjustment;
  return adjusted > 0 ? adjusted : raw;
}

/** The members that are nearest to one, by round trip, and the seconds to them. */
export function nearest(member, members, count) {
  return members
    .filter((other) => other !== member && other.coordinate && member.coordinate)
    .map((other) => ({name: other.name, seconds: roundTrip(member.coordinate, other.coordinate)}))
    .sort((a, b) => a.seconds - b.seconds)
    .slice(0, count);
}

export function distance(a, b) {
  let squares = 0;
  for (let i = 0; i < a.length; i++) {
    squares += (a[i] - b[i]) ** 2;
  }
  return Math.sqrt(squares);
}

/** Of each dimension. */
export function median(vectors) {
  const values = new Float64Array(vectors.length);
  return (vectors[0] ?? []).map((_, i) => {
    vectors.forEach((vector, j) => {
      values[j] = vector[i];
    });
    return values.sort()[vectors.length >> 1];
  });
}

/** At most so many, evenly spaced. */
export function sample(list, count) {
  const step = Math.max(1, list.length / count);
  return Array.from({length: Math.min(count, list.length)}, (_, i) => list[Math.floor(i * step)]);
}
