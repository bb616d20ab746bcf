/** The Create Cluster dialog. */
import { corosyncConfig } from '#shell/api/cluster-config.ts';
import { hostAddress } from '#simulator/pmxcfs/host-address.ts';
import type { Action } from '../../action.ts';
import { commandLine, readArguments } from '../../command-line.ts';
import type { LabelText } from '../../labels.ts';
import { DATACENTER } from '../../menus.ts';
import { LINK_NAMES, linkEditor, linksOf, offeredLinks } from './links.ts';

const NAME_LENGTH_MAX = 15;

function nameProblem(name: string, text: LabelText): string | undefined {
  if (name.length > NAME_LENGTH_MAX) return text('tooLong', { maximum: NAME_LENGTH_MAX });
  const isValid = /^[a-z0-9]([a-z0-9-]*[a-z0-9])?$/i.test(name);
  return isValid
    ? undefined
    : `invalid format - value does not look like a valid node name (${text('nameCharacters')})`;
}

export const createCluster: Action = {
  id: 'cluster.create',
  label: 'createCluster',
  showsTask: true,
  isEnabled: ({ world, host }) => corosyncConfig(world, host) === undefined,
  form(context, values) {
    const { text } = context;
    return {
      title: text('createCluster'),
      fields: [
        {
          kind: 'text',
          name: 'clustername',
          label: text('clusterName'),
          initial: '',
          isRequired: true,
          column: 'wide',
          validate: (name) => nameProblem(name, text),
        },
        ...linkEditor(context, values),
      ],
      notes: [{ mark: 'info', text: `${text('clusterNetwork')}: ${text('multipleLinks')}` }],
      submit: text('create'),
    };
  },
  request: ({ host }, values) => ({
    host,
    line: commandLine(['pvecm', 'create', values.clustername ?? ''], linksOf(values)),
  }),
  recognize({ host, words }, world) {
    const given = readArguments(words, 'pvecm create', { options: LINK_NAMES });
    const clustername = given?.positional[0];
    if (!given || clustername === undefined) return undefined;
    const hasLinks = Object.keys(given.options).length > 0;
    const links = offeredLinks(
      { world, host },
      hasLinks ? given.options : { link0: hostAddress(world, host) ?? '' },
    );
    if (!links?.link0) return undefined;
    return [
      {
        host,
        resource: DATACENTER,
        page: 'cluster',
        action: 'cluster.create',
        values: { clustername, ...links },
      },
    ];
  },
};
