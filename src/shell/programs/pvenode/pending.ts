/** The `pvenode` commands that are not simulated: setting and deleting custom certificates. */
import type { CommandDeclaration } from '../../pve-cli/declaration.ts';
import { pendingCommand } from '../../pve-cli/pending.ts';

const CERTIFICATES = 'PVE::API2::Certificates';

const COMMANDS: readonly (readonly [implementedBy: string, usage: string])[] = [
  [CERTIFICATES, 'cert delete [<restart>]'],
  [CERTIFICATES, 'cert set <certificates> [<key>] [OPTIONS] [FORMAT_OPTIONS]'],
];

export const pendingCommands: readonly CommandDeclaration[] = COMMANDS.map(([implementedBy, usage]) =>
  pendingCommand('pvenode', implementedBy, usage),
);
