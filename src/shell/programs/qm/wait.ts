/** `qm wait`: waits until a VM has stopped. */
import { runningGuest } from '#simulator/guests/lifecycle.ts';
import type { CommandDeclaration } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { vmidArgument } from './vm-helpers.ts';

const SECOND_MS = 1000;

function* waitForEnd(process: Process, vmid: string, limitS: number): ProgramRun {
  const { ctx, host } = process;
  const guest = runningGuest(ctx.world, host, vmid);
  if (!guest) return 0;
  process.out(`waiting until VM ${vmid} stops (PID ${guest.pid})\n`);
  for (let seconds = 0; seconds < limitS && runningGuest(ctx.world, host, vmid); seconds++) {
    yield { for: 'time', ms: SECOND_MS };
  }
  return runningGuest(ctx.world, host, vmid) ? fail('wait failed - got timeout') : 0;
}

export const waitCommand: CommandDeclaration = {
  words: ['wait'],
  implementedBy: 'PVE::CLI::qm',
  arguments: [vmidArgument],
  options: [
    {
      name: 'timeout',
      type: 'integer',
      minimum: 1,
      description: 'Maximum number of seconds to wait. By default, there is no limit.',
    },
  ],
  description: 'Wait until a VM has stopped.',
  run: (process, { text: { vmid = '', timeout } }) =>
    catchPveError(process, () =>
      waitForEnd(process, vmid, timeout === undefined ? Number.POSITIVE_INFINITY : Number(timeout)),
    ),
};
