/**
 * The `corosync` command, which tests the configuration (`-t`), prints the version or runs the daemon in the
 * foreground.
 */
import { launchUnit, stopUnit } from '#simulator/os/units.ts';
import { epochMsOf, logStamp, wallTime } from '#simulator/os/wall-clock.ts';
import { CONFIG_PATH, type ConfigCheck, checkConfig } from '#simulator/quorum/config-check.ts';
import { ignoredCorosyncSettings } from '#simulator/quorum/config-keys.ts';
import { quorumView } from '#simulator/quorum/views.ts';
import { readFile } from '../../files.ts';
import { printIgnored } from '../../ignored-settings.ts';
import { NotSimulated } from '../../not-simulated.ts';
import { strerror } from '../../strerror.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process, Program, ProgramRun } from '../../types.ts';
import { parseShortOptions } from './short-options.ts';

const OPTIONS = { config: 'c:', test: 't', foreground: 'f', version: 'v', help: 'h' };

const USAGE = `usage:
        -c     : Corosync config file path.
        -f     : Start application in foreground.
        -t     : Test configuration and exit.
        -v     : Display version, git revision and some useful information about Corosync and exit.
`;

const EXIT_BAD_CONFIG = 8;
const EXIT_ALREADY_RUNNING = 18;
const POLL_MS = 1000;

/** Prints a corosync log line to standard error. */
function log(process: Process, level: string, text: string): void {
  const { world, nowMs } = process.ctx;
  const ms = String(epochMsOf(world, nowMs) % 1000).padStart(3, '0');
  const time = `${logStamp(wallTime(world, process.host, nowMs))}.${ms}`;
  process.err(`${time} ${level.padEnd(7)} [MAIN  ] ${text}\n`);
}

function reportConfigError(process: Process, found: Extract<ConfigCheck, { ok: false }>): number {
  if (found.isParserError) {
    process.err(`${found.error}\n`);
    return found.status;
  }
  log(process, 'error', found.error);
  log(process, 'error', `Corosync Cluster Engine exiting with status ${found.status} at ${found.place}.`);
  return found.status;
}

function test(process: Process, path = CONFIG_PATH): number {
  const file = readFile(process, path);
  if (!file.ok) {
    process.err(`Can't read file ${path}: ${strerror(file.errno)}\n`);
    return EXIT_BAD_CONFIG;
  }
  const found = checkConfig(process.ctx.world, process.host, file.value);
  if (!found.ok)
    return reportConfigError(process, { ...found, error: found.error.replace(CONFIG_PATH, () => path) });
  printIgnored(process, ignoredCorosyncSettings(found.root));
  log(process, 'notice', 'Corosync Cluster Engine exiting normally');
  return 0;
}

/** Starts corosync on this host. Returns an exit code on failure, otherwise undefined. */
function startDaemon(process: Process): number | undefined {
  const { ctx, host } = process;
  const found = checkConfig(ctx.world, host);
  if (!found.ok) return reportConfigError(process, found);
  if (quorumView(ctx.world, host) !== undefined) {
    log(process, 'error', 'Another Corosync instance is already running.');
    log(process, 'error', 'Corosync Cluster Engine exiting with status 18 at main.c:1590.');
    return EXIT_ALREADY_RUNNING;
  }
  launchUnit(ctx, host, 'corosync');
  return undefined;
}

/** `corosync -f`: runs until the daemon stops or the user interrupts it. */
function* runInForeground(process: Process): ProgramRun {
  const { ctx, host } = process;
  const isActive = () => ctx.world.os[host]?.units.corosync?.active === 'active';
  const isResumed = process.savedState('begun') !== undefined;
  const refusal = isResumed ? undefined : startDaemon(process);
  if (refusal !== undefined) return refusal;
  process.ensureState('begun', () => ({ kind: 'begun' }));
  try {
    for (let goesOn = isResumed || isActive(); goesOn; goesOn = isActive()) {
      yield { for: 'event', ms: POLL_MS };
    }
    return 0;
  } finally {
    stopUnit(ctx, host, 'corosync');
  }
}

function version({ ctx, host }: Process): string {
  const installed = ctx.world.os[host]?.packages.corosync ?? '3.1.9';
  return `Corosync Cluster Engine, version '${installed.replace(/-.*/, '')}'\n`;
}

function run(process: Process): ProgramRun {
  const parsed = parseShortOptions('corosync', OPTIONS, process.args);
  const isTest = parsed.ok && parsed.given.has('test');
  if (parsed.ok && !isTest && parsed.given.has('config')) throw new NotSimulated('-c without -t');
  return parsed.ok && parsed.given.has('foreground') && !isTest
    ? runInForeground(process)
    : syncProgram(() => {
        if (!parsed.ok) {
          process.err(`${parsed.message}\n${USAGE}`);
          return 1;
        }
        if (parsed.given.has('test')) return test(process, parsed.given.get('config'));
        process.out(parsed.given.has('version') ? version(process) : USAGE);
        return 0;
      });
}

export const corosync: Program = {
  name: 'corosync',
  directory: '/usr/sbin',
  availability: { packageName: 'corosync' },
  summary: { de: 'die Corosync-Konfiguration prüfen', en: 'test the Corosync configuration' },
  run,
};
