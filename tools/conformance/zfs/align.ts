/** Aligns the lines of a recorded and a simulated output, as diff does. */

/**
 * The indexes of a recorded line and its simulated (`shown`) match. One is absent for a line that only one output
 * has.
 */
export interface AlignedLine {
  readonly recorded?: number;
  readonly shown?: number;
}

/** The length of the longest common subsequence for each pair of suffixes. */
function subsequenceLengths(
  rows: number,
  columns: number,
  isSame: (a: number, b: number) => boolean,
): Uint16Array {
  const width = columns + 1;
  const best = new Uint16Array((rows + 1) * width);
  for (let a = rows - 1; a >= 0; a--) {
    for (let b = columns - 1; b >= 0; b--) {
      const [down = 0, across = 0, both = 0] = [
        best[(a + 1) * width + b],
        best[a * width + b + 1],
        best[(a + 1) * width + b + 1],
      ];
      best[a * width + b] = isSame(a, b) ? both + 1 : Math.max(down, across);
    }
  }
  return best;
}

function alignMiddle(
  recordedCount: number,
  simulatedCount: number,
  isSame: (a: number, b: number) => boolean,
): AlignedLine[] {
  const best = subsequenceLengths(recordedCount, simulatedCount, isSame);
  const width = simulatedCount + 1;
  const aligned: AlignedLine[] = [];
  let [a, b] = [0, 0];
  while (a < recordedCount || b < simulatedCount) {
    const [down = 0, across = 0] = [best[(a + 1) * width + b], best[a * width + b + 1]];
    if (a < recordedCount && b < simulatedCount && isSame(a, b)) aligned.push({ recorded: a++, shown: b++ });
    else if (b >= simulatedCount || (a < recordedCount && down >= across)) aligned.push({ recorded: a++ });
    else aligned.push({ shown: b++ });
  }
  return aligned;
}

/**
 * Aligns two outputs, given their line counts, by their longest common subsequence. The result includes the unmatched
 * lines.
 */
export function align(
  recordedCount: number,
  simulatedCount: number,
  isSame: (a: number, b: number) => boolean,
): AlignedLine[] {
  const shorter = Math.min(recordedCount, simulatedCount);
  let prefixLength = 0;
  while (prefixLength < shorter && isSame(prefixLength, prefixLength)) prefixLength++;
  let suffixLength = 0;
  while (
    suffixLength < shorter - prefixLength &&
    isSame(recordedCount - 1 - suffixLength, simulatedCount - 1 - suffixLength)
  )
    suffixLength++;
  const middle = alignMiddle(
    recordedCount - prefixLength - suffixLength,
    simulatedCount - prefixLength - suffixLength,
    (a, b) => isSame(a + prefixLength, b + prefixLength),
  );
  const same = (recordedStart: number, simulatedStart: number, at: number) => ({
    recorded: recordedStart + at,
    shown: simulatedStart + at,
  });
  return [
    ...Array.from({ length: prefixLength }, (_, at) => same(0, 0, at)),
    ...middle.map(({ recorded: a, shown: b }) => ({
      ...(a === undefined ? {} : { recorded: a + prefixLength }),
      ...(b === undefined ? {} : { shown: b + prefixLength }),
    })),
    ...Array.from({ length: suffixLength }, (_, at) =>
      same(recordedCount - suffixLength, simulatedCount - suffixLength, at),
    ),
  ];
}
