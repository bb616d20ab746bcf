/**
 * How `pvesm export | ssh pvesm import` fails. The cause is only in what the two sides print. The error of the job or
 * task says no more than that the command failed.
 */

export interface CopyFailure {
  readonly receiver: readonly string[];
  readonly sender: readonly string[];
  /** The exit code of `pvesm import`, if it is not the usual 255. */
  readonly exitCode?: number;
}

/** Marks each line that a command printed on another node with that node's name. */
export function remoteLines(node: string, texts: readonly string[]): string[] {
  return texts.flatMap((text) => text.trimEnd().split('\n')).map((line) => `[${node}] ${line}`);
}

/** The log lines of a failed copy. Only an insecure transfer tells the receiver's lines from the sender's. */
export function copyFailureLines(
  { receiver, sender }: CopyFailure,
  target: string,
  isInsecure: boolean,
): string[] {
  return isInsecure ? [...sender, ...remoteLines(target, receiver)] : [...receiver, ...sender];
}
