/**
 * `qm terminal`: connects to a VM's serial port. It stays silent, because the guest has no serial console configured.
 */
import { VM } from '#simulator/guests/kinds.ts';
import { type CommandDeclaration, enumValidator, type Parameters } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { requireGuest } from '../guest/guest-helpers.ts';
import { nextKeys } from '../guest/raw-keys.ts';
import { isRunning } from '../guest/start-stop.ts';
import { vmidArgument } from './vm-helpers.ts';

const PORTS = ['serial0', 'serial1', 'serial2', 'serial3'];
/** Mask that turns a letter into its control character. */
const CONTROL = 0x1f;
const LETTERS = 0x40;

/**
 * Parses the escape character from `^O`, `0xf` or `15`. 0 means none.
 * @throws PveError
 */
function escapeByte(text: string): number {
  const [, letter] = /^\^([@-z])$/.exec(text) ?? [];
  if (letter !== undefined) return letter.charCodeAt(0) & CONTROL;
  if (/^(?:0x[0-9a-f]+|\d+)$/i.test(text)) return Number(text);
  return fail(`invalid escape character definition: ${text}`);
}

/**
 * Returns the requested port, or the first one configured as a socket.
 * @throws PveError
 */
function portOf(process: Process, vmid: string, asked: string | undefined): string {
  const config = requireGuest(process, VM, vmid);
  if (asked === undefined) {
    return PORTS.find((port) => config[port] === 'socket') ?? fail('unable to find a serial interface');
  }
  if (config[asked] === undefined) fail(`serial interface '${asked}' is not configured`);
  return config[asked] === 'socket' ? asked : fail(`wrong serial type on interface '${asked}'`);
}

function* listen(process: Process, vmid: string, escapeCode: number): ProgramRun {
  while (isRunning(process, vmid)) {
    const keys = yield* nextKeys();
    if (keys === undefined || (escapeCode > 0 && keys.includes(String.fromCharCode(escapeCode)))) break;
  }
  return 0;
}

function open(process: Process, { text }: Parameters): ProgramRun {
  const { vmid = '', iface, escape: typed = '^O' } = text;
  const escapeCode = escapeByte(typed);
  const port = portOf(process, vmid, iface);
  if (!isRunning(process, vmid)) fail(`VM ${vmid} not running`);
  if (process.savedState('begun') === undefined) {
    process.ensureState('begun', () => ({ kind: 'begun' }));
    const hint = escapeCode > 0 ? ` (press Ctrl+${String.fromCharCode(escapeCode + LETTERS)} to exit)` : '';
    process.out(`starting serial terminal on interface ${port}${hint}\n`);
  }
  return listen(process, vmid, escapeCode);
}

export const terminalCommand: CommandDeclaration = {
  words: ['terminal'],
  implementedBy: 'PVE::CLI::qm',
  arguments: [vmidArgument],
  options: [
    {
      name: 'escape',
      type: 'string',
      description: 'Key that closes the terminal. The default is ^O (Ctrl+O).',
    },
    {
      name: 'iface',
      type: 'string',
      refuse: enumValidator(PORTS),
      description: 'Serial port to connect to, such as serial0. The default is the first one set to socket.',
    },
  ],
  description: "Open a terminal on a VM's serial port. Add the port first with qm set VMID --serial0 socket.",
  run: (process, parameters) => catchPveError(process, () => open(process, parameters)),
};
