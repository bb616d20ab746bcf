import { enableUnit } from '#simulator/os/units.ts';
import type { Process } from '../../types.ts';
import { initScriptText } from '../systemd/init-scripts.ts';

const UNIT = 'corosync-qdevice';
const LINK = `'/etc/systemd/system/multi-user.target.wants/${UNIT}.service'`;

/** Enables or disables a node's QDevice client, and prints what systemctl says over SSH. */
export function enableClient(process: Process, node: string, isOn: boolean): void {
  process.err(initScriptText(UNIT, isOn));
  if (process.ctx.world.os[node]?.units[UNIT]?.enabled === !isOn)
    process.err(
      isOn ? `Created symlink ${LINK} -> '/usr/lib/systemd/system/${UNIT}.service'.\n` : `Removed ${LINK}.\n`,
    );
  enableUnit(process.ctx, node, UNIT, isOn);
}
