/** The Arm HA button and the Disarm HA menu of Datacenter > HA. */
import { managerStatusOrEmpty } from '#simulator/ha/live/files.ts';
import { type Action, type Context, confirmation } from '../../action.ts';
import { hasFeature } from '../../features.ts';
import { DATACENTER } from '../../menus.ts';

/** As in Proxmox VE, the state `disarming` does not count. */
function isDisarmed({ world, host }: Context): boolean {
  return managerStatusOrEmpty(world, host).disarm?.state === 'disarmed';
}

function crmAction(id: string, command: string): Pick<Action, 'id' | 'request' | 'recognize'> {
  const line = `ha-manager crm-command ${command}`;
  return {
    id,
    request: ({ host }) => ({ host, line }),
    recognize: ({ host, words }, world) =>
      words.join(' ') === line && hasFeature({ world, host }, 'haToolbar')
        ? [{ host, resource: DATACENTER, page: 'ha', action: id }]
        : undefined,
  };
}

const armHa: Action = {
  ...crmAction('ha.arm', 'arm-ha'),
  label: 'armHa',
  isEnabled: isDisarmed,
  form: (context) => confirmation(context, context.text('armQuestion')),
};

function disarmAction(mode: 'freeze' | 'ignore'): Action {
  return {
    ...crmAction(`ha.${mode}`, `disarm-ha ${mode}`),
    label: mode,
    menu: 'disarmHa',
    isEnabled: (context) => !isDisarmed(context),
    form(context) {
      const { text } = context;
      return {
        ...confirmation(context, text('disarmQuestion', { mode: text(mode) })),
        notes: [
          { mark: 'info', text: text(`${mode}Effect`) },
          { mark: 'warning', text: text('disarmWarning') },
        ],
      };
    },
  };
}

export const ARMING_ACTIONS: readonly Action[] = [armHa, disarmAction('freeze'), disarmAction('ignore')];
