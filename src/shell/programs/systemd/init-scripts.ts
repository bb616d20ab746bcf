const TOOL = '/usr/lib/systemd/systemd-sysv-install';
const WITH_INIT_SCRIPT = /^(corosync.*|chrony|ssh|zfs-(mount|zed))$/;

/** What systemctl prints before it enables or disables a unit that also has an init script. */
export function initScriptText(unit: string, isOn: boolean): string {
  if (!WITH_INIT_SCRIPT.test(unit)) return '';
  return `Synchronizing state of ${unit}.service with SysV service script with ${TOOL}.\nExecuting: ${TOOL} ${isOn ? 'enable' : 'disable'} ${unit}\n`;
}
