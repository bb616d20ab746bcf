/** Determines from a command line whether it prints complete guest configurations. */
import { plainCommand } from './commands.ts';

const WHOLE_FILES =
  /^(?:(?:cat|more|less|tail -n ?\+1|grep(?: -[HrRsE]+)* (?:\.\*?|\^))(?: --)? |(?=\/etc\/))([^|>]+)$/;

function expandBraces(word: string): string[] {
  const [, before, choices, after] = /^([^{}]*)\{([^{}]*)\}([^{}]*)$/.exec(word) ?? [];
  return choices === undefined ? [word] : choices.split(',').map((choice) => `${before}${choice}${after}`);
}

/** The files that a command prints completely. A heading that names a file counts too. */
function printedFiles(command: string): string[] {
  const unquoted = plainCommand(command).replace(/''|""/, '.').replace(/['"]/g, '');
  return (WHOLE_FILES.exec(unquoted)?.[1]?.split(' ') ?? []).flatMap(expandBraces);
}

export function printsWholeConfigs(command: string): boolean {
  return (
    /^(?:qm|pct) config \d+(?: --?current(?: 1)?)?$/.test(plainCommand(command)) ||
    printedFiles(command).some((path) => /\.conf$|\/(?:qemu-server|lxc|nodes)\/?\*?$/.test(path))
  );
}

/** Whether the command prints the configuration of every VM and container in the cluster. */
export function printsAllGuests(command: string): boolean {
  const folders = printedFiles(command).map(
    (path) => /^\/etc\/pve\/nodes\/\*\/([^/]+)\/\*(?:\.conf)?$/.exec(path)?.[1],
  );
  return folders.includes('*') || (folders.includes('qemu-server') && folders.includes('lxc'));
}
