/** Derives the destination name of a received stream. */

export interface ReceiveTarget {
  /** The command's argument: a dataset or a full snapshot name. */
  readonly target: string;
  /** `-d` appends the sent name without its pool to the target; `-e` appends only its last component. */
  readonly below?: 'd' | 'e';
}

/** Returns the `pool/fs@snap` that the sent snapshot `toName` becomes. `topmost` is the package's root dataset. */
export function destinationOf({ target, below }: ReceiveTarget, toName: string, topmost: string): string {
  if (below === undefined) return target.includes('@') ? target : target + toName.slice(topmost.length);
  if (below === 'd') {
    const at = toName.search(/[/@]/);
    return target + toName.slice(at);
  }
  const at = topmost.lastIndexOf('/');
  return `${target}/${toName.slice(at + 1)}`;
}
