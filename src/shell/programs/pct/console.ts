/** `pct console`: a container's login terminal (`lxc-console`, `agetty`, `login`). */
import { CT } from '#simulator/guests/kinds.ts';
import { passwordMatches } from '#simulator/os/shadow.ts';
import { readFile } from '../../files.ts';
import type { ProgramStateOf } from '../../program-state.ts';
import type { CommandDeclaration, Parameters } from '../../pve-cli/declaration.ts';
import { catchPveError } from '../../pve-cli/errors.ts';
import { syncProgram } from '../../sync-program.ts';
import type { ContainerView, Process, ProgramRun } from '../../types.ts';
import { requireGuest, vmidArgument } from '../guest/guest-helpers.ts';
import { controlByte, nextKeys } from '../guest/raw-keys.ts';
import { isRunning } from '../guest/start-stop.ts';
import { openContainer } from './mounts.ts';

declare module '../../program-state.ts' {
  interface ProgramStateMap {
    console: {
      /** The login step: reading the name, reading the password, the delay after a failed login, or the shell. */
      stage: 'name' | 'password' | 'wrong' | 'shell';
      typed: string;
      name: string;
      /** Keys received but not yet processed. */
      pending: string;
      /** Whether the previous key was the console's escape prefix. */
      isEscaped: boolean;
    };
  }
}

type State = ProgramStateOf<'console'>;

/** The delay that `login` imposes after a failed attempt. */
const FAILED_LOGIN_DELAY_MS = 3000;

function textOf({ ctx, host }: Process, container: ContainerView, path: string): string {
  const text = readFile({ ctx, host, container, cwd: '/' }, path);
  return text.ok ? text.value : '';
}

function greet(process: Process, container: ContainerView): void {
  const issue = textOf(process, container, '/etc/issue');
  const greeting = issue.replace('\\n', container.hostname).replace('\\l', 'tty1');
  process.out(`\n${greeting}${container.hostname} login: `);
}

function areCredentialsValid(process: Process, container: ContainerView, { name, typed }: State): boolean {
  const lines = textOf(process, container, '/etc/shadow').split('\n');
  const line = lines.find((each) => each.startsWith(`${name}:`));
  return name === 'root' && passwordMatches(line, typed);
}

/** Handles Enter after a user name or password. */
function submitLine(process: Process, container: ContainerView, state: State): void {
  process.out('\n');
  if (state.stage === 'password') {
    state.stage = areCredentialsValid(process, container, state) ? 'shell' : 'wrong';
  } else if (state.typed === '') greet(process, container);
  else {
    state.name = state.typed;
    state.stage = 'password';
    process.out('Password: ');
  }
  state.typed = '';
}

/** Handles a key that is not a console escape. Passwords are not echoed. */
function press(process: Process, container: ContainerView, state: State, key: string): void {
  const show = (text: string) => {
    if (state.stage === 'name') process.out(text);
  };
  if (key === '\r') submitLine(process, container, state);
  else if (key === '\u007f' && state.typed !== '') {
    state.typed = state.typed.slice(0, -1);
    show('\b \b');
  } else if (key >= ' ' && key !== '\u007f') {
    state.typed += key;
    show(key);
  }
}

/** Runs until the user leaves the console or the container stops. */
function* runConsole(process: Process, container: ContainerView, state: State, prefix: string): ProgramRun {
  while (isRunning(process, container.vmid)) {
    if (state.stage === 'shell') {
      yield* process.login(process.host, container);
      state.stage = 'name';
      greet(process, container);
    } else if (state.stage === 'wrong') {
      yield { for: 'time', ms: FAILED_LOGIN_DELAY_MS };
      state.stage = 'name';
      process.out(`\nLogin incorrect\n${container.hostname} login: `);
    } else if (state.pending === '') {
      const keys = yield* nextKeys();
      if (keys === undefined) break;
      state.pending = keys;
    } else {
      const key = state.pending.charAt(0);
      state.pending = state.pending.slice(1);
      if (state.isEscaped && key === 'q') break;
      state.isEscaped = key === prefix && !state.isEscaped;
      if (!state.isEscaped) press(process, container, state, key);
    }
  }
  process.out('\n');
  return 0;
}

function initialState(): State {
  return { kind: 'console', stage: 'name', typed: '', name: '', pending: '', isEscaped: false };
}

function open(process: Process, { text }: Parameters): ProgramRun {
  const { vmid = '', escape: typed = '^a' } = text;
  const letter = typed.replace('^', '');
  const container = openContainer(process, vmid, requireGuest(process, CT, vmid));
  if (!container || !isRunning(process, vmid)) {
    const sourceLocation = '../src/lxc/tools/lxc_console.c: lxc_console_main: 130';
    process.err(`lxc-console: ${vmid}: ${sourceLocation} ${vmid} is not running\n`);
    return syncProgram(() => 1);
  }
  let state = process.savedState('console');
  if (state === undefined) {
    state = process.ensureState('console', initialState);
    const prefix = `Ctrl+${letter}`;
    process.out(
      `\nConnected to tty 1\nType <${prefix} q> to exit the console, <${prefix} ${prefix}> to enter ${prefix} itself\n`,
    );
    greet(process, container);
  }
  return runConsole(process, container, state, controlByte(letter));
}

export const consoleCommand: CommandDeclaration = {
  words: ['console'],
  implementedBy: 'PVE::CLI::pct',
  arguments: [vmidArgument(CT)],
  options: [
    {
      name: 'escape',
      type: 'string',
      refuse: (text) => (/^\^?[a-z]$/.test(text) ? undefined : 'value does not match the regex pattern'),
      description: 'Prefix key for leaving the console. With the default, ^a, press Ctrl+A and then Q.',
    },
  ],
  description: 'Open the login console of a container.',
  run: (process, parameters) => catchPveError(process, () => open(process, parameters)),
};
