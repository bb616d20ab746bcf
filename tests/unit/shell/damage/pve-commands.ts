/** One plausible command line for every Proxmox VE command and every readable API path. */
import { endpoints } from '#shell/api/endpoints.ts';
import { programs } from '#shell/programs/index.ts';
import type { CommandDeclaration, ParameterDeclaration } from '#shell/pve-cli/declaration.ts';
import type { ToolProgram } from '#shell/pve-cli/tool.ts';
import type { Program } from '#shell/types.ts';

const TEMPLATE = 'local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst';

/** Sample argument values by parameter name. A key with a tool prefix, such as `pct vmid`, takes precedence. */
const VALUES: Readonly<Record<string, string>> = {
  vmid: '100',
  'pct vmid': '101',
  newid: '200',
  sid: 'vm:100',
  resources: 'vm:100',
  node: 'PMX2',
  nodes: 'PMX2',
  target: 'PMX2',
  hostname: 'PMX2',
  storage: 'vmdata',
  volume: 'vmdata:vm-100-disk-0',
  'pct volume': 'rootfs',
  disk: 'scsi0',
  'pct disk': 'rootfs',
  idlist: 'scsi0',
  size: '2G',
  id: '100-0',
  ostemplate: TEMPLATE,
  template_path: TEMPLATE,
  address: '192.0.2.20',
  dev: '/dev/sda',
  userid: 'root@pam',
  roles: 'PVEAdmin',
  realm: 'pve',
  path: '/',
  api_path: '/nodes/PMX2/qemu',
  format: 'zfs',
  'resource-mode': 'freeze',
  'ha-manager type': 'node-affinity',
  'pvesm type': 'dir',
  'qm type': 'user',
  command: 'ping',
};

function isTool(program: Program): program is ToolProgram {
  return 'tool' in program;
}

function commandLine(tool: string, { words, arguments: positional, options }: CommandDeclaration): string {
  const value = ({ name, type }: ParameterDeclaration) =>
    VALUES[`${tool} ${name}`] ?? VALUES[name] ?? (type === 'string' ? 'sample' : '1');
  return [
    tool,
    ...words,
    ...positional.filter(({ name, isOptional }) => !isOptional || name in VALUES).map(value),
    ...options.filter(({ isRequired }) => isRequired).map((option) => `--${option.name} ${value(option)}`),
  ].join(' ');
}

export const pveCommands: readonly string[] = [
  ...programs
    .filter(isTool)
    .flatMap(({ tool }) =>
      tool.commands.filter(({ aliasOf }) => !aliasOf).map((command) => commandLine(tool.name, command)),
    ),
  ...Object.keys(endpoints).map(
    (path) =>
      `pvesh get ${path
        .replace('{node}', 'PMX1')
        .replace('lxc/{vmid}', 'lxc/101')
        .replace(/\{(\w+)\}/g, (_, name: string) => VALUES[name] ?? 'tank')}`,
  ),
  'qm create 200 --scsi0 vmdata:1',
  'qm set 100 --memory 1024',
  'qm migrate 100 PMX2 --online',
  'pvesr run --id 100-0',
  'pveversion -v',
  'corosync -t',
  'corosync-cfgtool -n',
  'corosync-cfgtool -R',
  'corosync-cmapctl',
  'corosync-qdevice-tool -s',
  'pmxcfs -l',
  'ifreload -a',
  'explain',
];

export const CREATE_CONTAINER = `PMX1# pct create 101 ${TEMPLATE} --rootfs vmdata:1`;
