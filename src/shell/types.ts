/** Core types of the shell: programs, the process API they use, and the state of terminal sessions. */
import type { Lang } from '#i18n/language.ts';
import type { World } from '#simulator/cluster.ts';
import type { Context } from '#simulator/kernel/types.ts';
import type { BindMount } from '#simulator/os/types.ts';
import type { Frame, FrameSlot } from './frames.ts';
import type { Command } from './language/syntax.ts';
import type { ProgramState, ProgramStateKind, ProgramStateOf } from './program-state.ts';

export type ShellContext = Context<ShellWorld>;

/** One piece of text a terminal shows. Never changed once written. */
export interface OutputChunk {
  readonly seq: number;
  readonly atMs: number;
  readonly session: string;
  readonly stream: 'stdout' | 'stderr' | 'prompt' | 'echo';
  readonly text: string;
}

/** A container as seen by a shell inside it, or a VM as seen by its guest agent. */
export interface ContainerView {
  readonly vmid: string;
  /** Set for a VM, which has its own kernel and stores its files on its disk. */
  readonly isVm?: true;
  /** The host directory or image that serves as `/`. */
  readonly root: string;
  readonly hostname: string;
  /** Mount points backed by other paths on the host. */
  readonly mounts: readonly BindMount[];
}

/** The shell state that persists between commands. A subshell works on a copy. */
export interface ShellEnvironment {
  /** The host whose prompt is shown: differs from the session's `home` inside `ssh`. */
  host: string;
  /** The container that the shell has entered, if any. */
  container: ContainerView | null;
  cwd: string;
  previousCwd: string;
  /** Exported variables, which programs can see. */
  env: Record<string, string>;
  /** Variables that are not exported. */
  variables: Record<string, string>;
  aliases: Record<string, string>;
  functions: Record<string, Command>;
  /** The name of the shell or script (`$0`). */
  programName: string;
  /** The positional parameters (`$1`, `$2`, …). */
  parameters: string[];
  /** The enabled shell options: the letters of `set -e`, `-u` and `-x`, and long names such as `pipefail`. */
  options: string[];
  lastExit: number;
  /** The shell's process id (`$$`). */
  pid: number;
  /** The process id of the latest background command (`$!`); 0 if there has been none. */
  lastBackgroundPid: number;
}

/** One login: a tab of the terminal. */
export interface SessionState extends ShellEnvironment {
  readonly id: string;
  /** The host on which the session was opened. */
  readonly home: string;
  /** The virtual time of the login. */
  readonly openedAtMs: number;
  /**
   * Whether the session is a console on a web page, which reconnects when its host has booted. It is set if the
   * session was opened with a language.
   */
  isOnPage?: boolean;
  /** The console has reconnected, and nothing has been entered since. */
  isUnused?: boolean;
  history: string[];
  /**
   * The input that the terminal expects: a command line, an answer to a program's question, single keys (for a
   * full-screen program), or none (while a program runs).
   */
  mode: 'prompt' | 'question' | 'secret' | 'keys' | 'busy' | 'closed';
  /** The prompt or the question as shown. */
  promptText: string;
  /** Lines of a command that is not complete yet (an open quote, a `for` without its `done`). */
  pendingInput: string;
  /** Lines typed while a program was running, queued for the next read from the keyboard. */
  typedAhead: string[];
  columns: number;
  rows: number;
  /** The user's language. Used for Quorate's own messages, never for the output of real programs. */
  readerLang: Lang;
}

/** A login at the console or over SSH. `endedAtMs` stays unset if the host crashed. */
export interface LoginRecord {
  readonly session: string;
  readonly host: string;
  readonly bootCount: number;
  /** The N of `pts/N`. */
  readonly terminal: number;
  readonly from: string;
  readonly sinceMs: number;
  readonly endedAtMs?: number;
}

/** A request from the web interface to a node. */
export interface Request {
  readonly host: string;
  /** The equivalent command line. */
  readonly line: string;
  /** Answers to the command's prompts, in order. Unused answers are dropped. */
  readonly answers?: readonly string[] | undefined;
  /**
   * The task to wrap the command in, for actions that start a task in Proxmox VE although the command itself does
   * not.
   */
  readonly task?: { readonly type: string; readonly id: string } | undefined;
}

export interface RequestState extends Request {
  /** The sequence number within the simulation, from 1. */
  readonly number: number;
  /** The length of `world.events` when the request was made; `outputFrom` is that of `world.output`. */
  readonly eventsFrom: number;
  readonly outputFrom: number;
  /** The output position up to which the request's own task log has been written. */
  readonly loggedTo: number;
  /** The id of the first task that the request started. */
  readonly upid?: string | undefined;
  /** The command's exit code; absent while it runs. */
  readonly exitCode?: number;
}

export interface ShellState {
  /** The latest requests, oldest first. */
  requests?: readonly RequestState[];
  /** The login history, oldest first. */
  logins?: readonly LoginRecord[];
  sessions: Record<string, SessionState>;
  nextChunkSeq: number;
  /** Set during an exam, when the `explain` command is unavailable. */
  isExam?: true;
  /** Set to replay work from version 0.4.0 or earlier, in which `zfs send` and `zfs receive` took no time. */
  hasInstantStreams?: true;
  /** Settings that have been reported as not simulated. */
  notedSettings?: readonly string[];
  /** Characters written to files and terminals in large pieces (see limits.ts). */
  storedText?: number;
  /** The next coroutine id. Timers refer to coroutines by id. */
  nextCoroutineId: number;
  /** The running coroutines, foreground and background, in the order they were started. */
  coroutines: readonly CoroutineState[];
  /** Commands in the background or stopped, by session. */
  jobs: Readonly<Record<string, readonly JobState[]>>;
}

/**
 * The saved state of a coroutine, which runs one command or pipeline stage. It suffices to resume it in a copy of the
 * World. To throttle busy loops, `steps` counts the steps taken at virtual time `stepsAtMs`, and `exhaustions` how
 * often the step budget has run out.
 */
export interface CoroutineState {
  readonly id: number;
  readonly session: string;
  /** The ids of its ancestor coroutines, parent first. Some may have ended. */
  readonly ancestors: readonly number[];
  /** The sequence number of the event emitted for the coroutine's command line, or null. */
  readonly cause: number | null;
  readonly isForeground: boolean;
  readonly isStopped: boolean;
  readonly isPaused: boolean;
  /** Hosts it is logged in to over the network. */
  readonly remotes: readonly string[];
  /** The id of its `shell.wake` timer during a timed wait. */
  readonly timer: number | null;
  readonly isWaiting: boolean;
  /** The frame of a coroutine that cannot be resumed, stored for inspection only. */
  readonly unkept?: Frame;
  /** A line it was given but has not read yet; `line` is null for the end of the input. */
  readonly resume: { readonly line: string | null } | null;
  readonly steps: number;
  readonly stepsAtMs: number;
  readonly exhaustions: number;
  /** Its root frame; null if it was started by something that cannot be resumed. */
  readonly root: Frame | null;
}

export interface JobState {
  readonly number: number;
  readonly pid: number;
  readonly source: string;
  readonly coroutine: number;
  /** The job's exit code; null while it runs. */
  readonly exitCode: number | null;
  readonly isReported: boolean;
}

/** The data that the cluster held when its setup ended. Checks look for it to tell lost data from moved data. */
export interface StartingData {
  /** The files in the pools. `path` begins with the dataset, and `identity` survives a rename. */
  readonly files: readonly Readonly<Record<'node' | 'path' | 'identity' | 'content', string>>[];
  /** The system disk of each VM that had run, by VMID. Its `content` has zeros in place of the heartbeats. */
  readonly disks: Readonly<
    Record<
      string,
      {
        readonly content: string;
        readonly writtenAtMs: number;
        readonly isHeartbeatAreaIntact: boolean;
        /** The sizes that it has in snapshots and backups from before it was enlarged. */
        readonly earlierSizesBytes: readonly number[];
      }
    >
  >;
  /** The identities of each container's heartbeat file, by which its renamed datasets are found. */
  readonly containers: Readonly<Record<string, readonly string[]>>;
}

export interface ShellWorld extends World {
  shell: ShellState;
  /** Absent when there was no setup. */
  startingData?: StartingData;
  /** Append-only: everything the terminals showed, in order. */
  output: OutputChunk[];
}

/** The condition that a program yields to suspend itself. It is resumed with a `Resume`. */
export type Wait = {
  /** The frame of the waiting function; absent if the function holds state outside any frame (see `frames.ts`). */
  readonly from?: FrameSlot;
} /** Waits until this much virtual time has passed. */ & (
  | { readonly for: 'time'; readonly ms: number }
  /**
   * Until standard input has a line or ends.
   * - `secret`: no echo.
   * - `fromKeyboard`: read the keyboard even if standard input is a pipe.
   * - `isCommand`: at a shell prompt.
   * - `isRaw`: deliver the bytes of each key press, including Ctrl-C, instead of a line.
   * - `ms`: a timeout, after which the program resumes without a line.
   */
  | {
      readonly for: 'line';
      readonly prompt?: string;
      readonly secret?: boolean;
      readonly fromKeyboard?: boolean;
      readonly isCommand?: boolean;
      readonly isRaw?: boolean;
      readonly ms?: number;
    }
  /** Waits until any event is emitted, or `ms` have passed. */
  | { readonly for: 'event'; readonly ms?: number }
  /** Waits until another coroutine makes `isMet` true, for example by filling a pipe or ending. */
  | {
      readonly for: 'condition';
      readonly isMet: () => boolean;
      /** Waits only for other coroutines. Exceptions thrown into those propagate to the waiting one. */
      readonly isJoin?: boolean;
      /** The shell itself waits for a job: Ctrl-Z stops that job, not the shell. */
      readonly isForJob?: boolean;
      /** The shell is about to start a command, so it can pause here after heavy work. */
      readonly isBetweenCommands?: boolean;
    }
);

/** The value that a program is resumed with: a line of input (null at end of input), or undefined. */
export type Resume = { readonly line: string | null } | undefined;

/**
 * A running program, as a generator that yields waits and returns its exit code. Ctrl-C throws `Interrupted` into it.
 */
export type ProgramRun = Generator<Wait, number, Resume>;

export interface SpawnOptions {
  /** Receives the command's output, including standard error, instead of the parent's streams. */
  readonly capture?: (text: string) => void;
  /** Excludes standard error from `capture`; it goes to the parent's standard error. */
  readonly leavesErrors?: boolean;
  /** Replaces the parent's exported variables. */
  readonly env?: Readonly<Record<string, string>>;
  /**
   * Runs in a new shell with this `$0`, like `bash -c`. It inherits exported variables, but no functions or aliases.
   */
  readonly newShell?: string;
  /** Runs in a new shell in this container of the host. */
  readonly container?: ContainerView;
}

/** A command in the background, as `ps` sees it. */
export interface BackgroundJob {
  readonly pid: number;
  readonly source: string;
  readonly isStopped: boolean;
}

/** The API available to a running program: arguments, environment, I/O and child processes. */
export interface Process {
  readonly ctx: ShellContext;
  /** The host on which the program runs. */
  readonly host: string;
  /** The container on that host in which it runs. */
  readonly container: ContainerView | null;
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly cwd: string;
  readonly session: SessionState;
  /** Is standard output a terminal (and not a pipe or file)? */
  readonly isTty: boolean;
  /** Is standard input a pipe or file (and not the keyboard)? */
  readonly hasPipedInput: boolean;
  /** Whether standard output is a pipe. A full pipe blocks the writer until the reader catches up. */
  readonly hasPipedOutput: boolean;
  readonly columns: number;
  readonly rows: number;
  /**
   * Makes the program resumable and returns its mutable state, which is stored in the World: the saved state after a
   * resume, or else the result of `make`. From then on, rerunning the program with the same arguments and this state
   * must reach the same wait or spawned command without any visible side effect.
   */
  ensureState<K extends ProgramStateKind>(
    kind: K,
    make: () => ProgramStateOf<K> & ProgramState,
  ): ProgramStateOf<K>;
  /** Returns the saved state if the program is being resumed, and undefined otherwise. */
  savedState<K extends ProgramStateKind>(kind: K): ProgramStateOf<K> | undefined;
  /** Makes the program non-resumable, for a wait in the middle of an operation. */
  discardState(): void;
  out(text: string): void;
  /**
   * Clones the blocks of `path` into the file that standard output is redirected to (`copy_file_range()`). Returns
   * false and writes nothing if that is not possible.
   */
  cloneToStdout(path: string): boolean;
  err(text: string): void;
  /** The whole of standard input; waits until it ends. */
  readAll(): Generator<Wait, string, Resume>;
  /** The next line without its line feed, null at the end. */
  readLine(): Generator<Wait, string | null, Resume>;
  /** Reads the available standard input, up to `maxBytes`; null at the end. */
  readSome(maxBytes?: number): Generator<Wait, string | null, Resume>;
  /** Prompts on the terminal and waits for the answer (without echo if `secret`). */
  ask(prompt: string, secret?: boolean): Generator<Wait, string | null, Resume>;
  /**
   * Runs an interactive shell on another host or in a container, in this terminal, and returns its exit code. `env`
   * replaces the default login variables.
   */
  login(host: string, container?: ContainerView, env?: Process['env']): ProgramRun;
  /** Commands in the background of this terminal that have not ended. */
  jobs(): readonly BackgroundJob[];
  /** Sends a signal to a service's process or to a job; false when no process has this id. */
  signal(pid: number, signal: number): boolean;
  /** Makes signals to this task's worker end the command, and SIGKILL to the command end the worker. */
  ownTask(upid: string): void;
  /** Inside a task, the process ID of its worker, which owns the task's locks. */
  readonly workerPid?: number;
  /** Called when the program starts a Proxmox VE task. */
  readonly begunTask?: (upid: string) => void;
  /** Runs another command line on a host (for `watch`, `ssh HOST command`, `xargs`) and returns its exit code. */
  spawn(host: string, line: string, options?: SpawnOptions): ProgramRun;
}

/** One tab completion candidate. If `isFinal` is set, a space follows it. */
export interface Completion {
  readonly text: string;
  readonly isFinal: boolean;
}

export interface Program {
  readonly name: string;
  /** The directory in which the program is installed; `/usr/bin` by default. */
  readonly directory?: string;
  /** Restricts the program to hosts with a role or package. By default, all hosts have it. */
  readonly availability?: {
    readonly role?: 'pve' | 'witness';
    readonly packageName?: string;
    /** Checks whether the host's version of the package includes the program. */
    readonly isPresent?: (world: World, host: string) => boolean;
  };
  readonly run: (process: Process) => ProgramRun;
  /**
   * Returns the completions at the cursor; without this function, file names are offered. `words` begins with the
   * program's name and ends with the partial word being completed.
   */
  readonly complete?: (
    process: Pick<Process, 'ctx' | 'host'>,
    words: readonly string[],
  ) => readonly Completion[];
  /** One line for `help`, by language. */
  readonly summary: { readonly de: string; readonly en: string };
  /**
   * The body of its manual page, written for this project: English plain text, headings in capitals, indented by 7
   * spaces.
   */
  readonly manual?: string;
}
