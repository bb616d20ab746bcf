/** The `pvenode` commands that are not simulated: setting and deleting custom certificates. */
import type { CommandDeclaration } from '../../pve-cli/declaration.ts';
import { unsimulatedCommand } from '../../pve-cli/unsimulated.ts';

const CERTIFICATES = 'PVE::API2::Certificates';

const COMMANDS: readonly (readonly [implementedBy: string, usage: string])[] = [
  [CERTIFICATES, 'cert delete [<restart>]'],
  [CERTIFICATES, 'cert set <certificates> [<key>] [OPTIONS] [FORMAT_OPTIONS]'],
];

export const unsimulatedCommands: readonly CommandDeclaration[] = COMMANDS.map(([implementedBy, usage]) =>
  unsimulatedCommand('pvenode', implementedBy, usage),
);
