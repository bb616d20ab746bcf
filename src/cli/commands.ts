/** The subcommands of `quorate`. Help and dispatch come from this table; each command is loaded when it runs. */
import { CHECK_OPTIONS, CHECK_USAGE } from './exercise/usage.ts';
import { INSPECT_OPTIONS, INSPECT_USAGE } from './inspect/usage.ts';
import { SHELL_OPTIONS, SHELL_USAGE } from './shell/usage.ts';

export interface Command {
  readonly usage: string;
  readonly summary: string;
  readonly options: string;
  /** Imports the command's function. If that throws, the error's message is shown to the user. */
  load(): Promise<(args: readonly string[]) => void | Promise<void>>;
}

const SITE_OPTIONS = `  --base PATH         sub-path of the site, such as /kurs/ (default: /)
  --site URL          public address, such as https://example.org, for link previews
  --legal-notice URL  link to your legal notice in the footer
  --privacy URL       link to your privacy page in the footer`;

export const COMMANDS: Readonly<Record<string, Command>> = {
  serve: {
    usage: '[--port N] [--host H]',
    summary: 'Serve the course. This is the default command.',
    options: `  --port N            port to listen on (default: 4321; 0 picks a free one)
  --host H            address to listen on (default: 127.0.0.1; 0.0.0.0 for the whole network)
${SITE_OPTIONS}`,
    load: async () => (await import('./serve.ts')).serve,
  },
  export: {
    usage: 'DIR [--base PATH]',
    summary: 'Write the site into a new or empty directory, for your own web server.',
    options: SITE_OPTIONS,
    load: async () => (await import('./export.ts')).exportSite,
  },
  shell: {
    usage: SHELL_USAGE,
    summary: 'Open a shell on the simulated cluster.',
    options: SHELL_OPTIONS,
    load: async () => (await import('./shell/command.ts')).runShell,
  },
  exercise: {
    usage: CHECK_USAGE,
    summary: 'Validate exercise files and play their solutions.',
    options: CHECK_OPTIONS,
    load: async () => (await import('./exercise/command.ts')).runExerciseCommand,
  },
  inspect: {
    usage: INSPECT_USAGE,
    summary: 'Read the output of your own cluster and report what each failure would do.',
    options: INSPECT_OPTIONS,
    load: async () => (await import('./inspect/command.ts')).inspect,
  },
};
