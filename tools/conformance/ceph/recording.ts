/** Reads a Ceph recording. `tests/recordings/ceph/README.md` describes the format. */

/**
 * One entry of a recording: an action, a command with its output, the state of a connected client, or an excerpt of
 * the cluster log. Times are seconds since midnight on the recorded machine; `actionS` is the time of the preceding
 * action.
 */
export type CephEntry =
  | { readonly kind: 'action'; readonly atS: number; readonly text: string }
  | { readonly kind: 'command'; readonly atS: number; readonly text: string; readonly output: string }
  | { readonly kind: 'client'; readonly atS: number; readonly lastWriteS: number; readonly output: string }
  | { readonly kind: 'log'; readonly atS: number; readonly actionS: number; readonly output: string };

export interface CephRecording {
  readonly name: string;
  /** The recording's first line. */
  readonly title: string;
  /** The entries of the earlier recording that this one continues, if any. */
  readonly before: readonly CephEntry[];
  readonly entries: readonly CephEntry[];
}

/** Converts a time such as `02:14:17` to seconds since midnight. */
export function secondsOf(clock: string): number {
  return clock.split(':').reduce((seconds, part) => seconds * 60 + Number(part), 0);
}

/**
 * Parses a recording into its entries.
 * @throws when the text is not a Ceph recording
 */
export function parseCephEntries(text: string): readonly CephEntry[] {
  const [title = '', ...blocks] = text.split(/\n(?=@ |\[\+\d+ s\] |cluster log:)/);
  if (!title.startsWith('// ') || !blocks[0]?.startsWith('@ ')) throw new Error('it is no Ceph recording');
  let [actionS, atS] = [0, 0];
  return blocks.map((block): CephEntry => {
    const [head = '', ...lines] = block.split('\n');
    const output = lines.join('\n').trimEnd();
    const [, clock, action] = /^@ (\d\d:\d\d:\d\d) (.+)$/.exec(head) ?? [];
    if (clock && action) {
      actionS = secondsOf(clock);
      atS = actionS;
      return { kind: 'action', atS, text: action };
    }
    if (head === 'cluster log:') return { kind: 'log', atS, actionS, output };
    const [, offset, command, lastWrite] =
      /^\[\+(\d+) s\] (?:# (.+)|connected client, .* write (\S+))$/.exec(head) ?? [];
    atS = actionS + Number(offset);
    if (command) return { kind: 'command', atS, text: command, output };
    if (lastWrite) return { kind: 'client', atS, lastWriteS: secondsOf(lastWrite), output };
    throw new Error(`its line '${head}' is not understood`);
  });
}
