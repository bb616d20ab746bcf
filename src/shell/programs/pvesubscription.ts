/** `pvesubscription`: the subscription of this node. */
import { subscriptionOf } from '../api/node-settings.ts';
import type { CommandDeclaration } from '../pve-cli/declaration.ts';
import { catchPveError, fail } from '../pve-cli/errors.ts';
import { toolProgram } from '../pve-cli/tool.ts';
import { unsimulatedCommand } from '../pve-cli/unsimulated.ts';
import { syncProgram } from '../sync-program.ts';

const KEY = /^\s*pve([1248])([cbsp])-[0-9a-f]{10}\s*$/;

const declared = { implementedBy: 'PVE::API2::Subscription', options: [] } as const;

const get: CommandDeclaration = {
  ...declared,
  words: ['get'],
  arguments: [],
  description: 'Show the subscription.',
  run: ({ ctx, host, out }) =>
    syncProgram(() => {
      const facts = Object.entries(subscriptionOf(ctx.world, host));
      out(facts.map(([key, value]) => `${key}: ${value}\n`).join(''));
      return 0;
    }),
};

const set: CommandDeclaration = {
  ...declared,
  words: ['set'],
  arguments: [
    {
      name: 'key',
      type: 'string',
      maxLength: 32,
      refuse: (key) => (KEY.test(key) ? undefined : 'value does not match the regex pattern'),
      description: 'Key of the subscription.',
    },
  ],
  description: 'Enter a key.',
  run: (process) =>
    catchPveError(process, () =>
      syncProgram(() => fail('pvesubscription set: subscriptions are not simulated')),
    ),
};

/** Declares a subcommand that does nothing, because simulated nodes have no subscription key. */
const noOpCommand = (word: string, description: string): CommandDeclaration => ({
  ...declared,
  words: [word],
  arguments: [],
  description,
  run: () => syncProgram(() => 0),
});

export const pvesubscription = toolProgram(
  {
    name: 'pvesubscription',
    commands: [
      unsimulatedCommand('pvesubscription', 'PVE::CLI::pvesubscription', 'set-offline-key <data>'),
      get,
      set,
      noOpCommand('delete', 'Forget the key.'),
      noOpCommand('update', 'Ask whether the key still holds.'),
    ],
  },
  {
    availability: { role: 'pve' },
    summary: { de: 'Subskription dieses Nodes', en: 'subscription of this node' },
    manual: `NAME
       pvesubscription - subscription of this node

SYNOPSIS
       pvesubscription get

DESCRIPTION
       A subscription brings support and the repository with the most tested packages. Everything works without one too,
       and here nobody has one.`,
  },
);
