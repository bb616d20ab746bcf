/** The web interface's buttons for a guest: Start, Shutdown with its menu, and Remove. */
import { tasksOfNode } from '#shell/api/tasks.ts';
import { runningGuest } from '#simulator/guests/lifecycle.ts';
import { type Action, type Context, confirmation, confirmIdField, isAtLeast } from '../../action.ts';
import type { Field, Form } from '../../form.ts';
import type { Label } from '../../labels.ts';
import {
  flagOption,
  guestRequest,
  guestTitle,
  isHaManaged,
  isRunning,
  readGuestCommand,
  selectedGuest,
  selectedId,
} from './guest.ts';
import { toggle } from './selectors.ts';

const OVERRULE = 'overrule-shutdown';
const UNREFERENCED = 'destroy-unreferenced-disks';

export function isPaused(context: Context): boolean {
  return runningGuest(context.world, context.node, selectedId(context))?.isPaused === true;
}

function isStopped(context: Context): boolean {
  return selectedGuest(context)?.status === 'stopped';
}

function isRunningVm(context: Context): boolean {
  return isRunning(context) && context.selected?.type === 'qemu';
}

function question(context: Context, label: Label): Form {
  return confirmation(context, `${guestTitle(context)} - ${context.text(label)}`);
}

function button(verb: string, label: Label, isEnabled: (context: Context) => boolean): Action {
  const id = `guest.${verb}`;
  return {
    id,
    label,
    isEnabled,
    request: (context) => guestRequest(context, verb),
    recognize(command) {
      const given = readGuestCommand(command, verb);
      return given && [{ ...given.place, action: id }];
    },
  };
}

function withConfirmation(action: Action): Action {
  return { ...action, form: (context) => question(context, action.label) };
}

export const startGuest = button(
  'start',
  'start',
  (context) => isStopped(context) && !selectedGuest(context)?.template,
);
export const resumeGuest = button('resume', 'resume', isPaused);
export const shutDownGuest = withConfirmation(button('shutdown', 'shutdown', isRunning));
export const rebootGuest = withConfirmation({ ...button('reboot', 'reboot', isRunning), menu: 'shutdown' });
export const pauseGuest = withConfirmation({ ...button('suspend', 'pause', isRunningVm), menu: 'shutdown' });
export const resetGuest = withConfirmation({ ...button('reset', 'reset', isRunningVm), menu: 'shutdown' });

/**
 * Builds the checkbox for overruling a shutdown. It is ticked while one is in progress, because the stop would
 * otherwise wait for its lock.
 */
function overruleField(context: Context): Field {
  const isShuttingDown = tasksOfNode(context.world, context.node).some(
    ({ type, id, status }) => type.endsWith('shutdown') && id === selectedId(context) && status === undefined,
  );
  const label = context.text('overruleShutdown');
  const isDisabled = isHaManaged(context);
  return { ...toggle(OVERRULE, label, isShuttingDown && !isDisabled), isDisabled };
}

export const stopGuest: Action = {
  id: 'guest.stop',
  label: 'stop',
  menu: 'shutdown',
  isEnabled: isRunning,
  form: (context) => ({
    ...question(context, 'stop'),
    fields: isAtLeast(context, '8.2') ? [overruleField(context)] : [],
  }),
  request: (context, values) =>
    guestRequest(context, 'stop', [], { [OVERRULE]: flagOption(values[OVERRULE]) }),
  recognize(command) {
    const given = readGuestCommand(command, 'stop', { switches: [OVERRULE] });
    return given && [{ ...given.place, action: 'guest.stop', values: given.options }];
  },
};

export const removeGuest: Action = {
  id: 'guest.remove',
  label: 'remove',
  menu: 'more',
  showsTask: true,
  isEnabled: isStopped,
  form(context) {
    const { text } = context;
    const id = selectedId(context);
    return {
      ...question(context, 'destroy'),
      fields: [
        confirmIdField(text, id),
        toggle('purge', text('purgeFromJobs')),
        toggle(UNREFERENCED, text('destroyUnreferenced')),
      ],
      notes: [{ mark: 'info', text: text('referencedDestroyed') }],
      submit: text('remove'),
    };
  },
  request: (context, values) =>
    guestRequest(context, 'destroy', [], {
      purge: flagOption(values.purge),
      [UNREFERENCED]: flagOption(values[UNREFERENCED]),
    }),
  recognize(command) {
    const given = readGuestCommand(command, 'destroy', { switches: ['purge', UNREFERENCED] });
    return (
      given && [{ ...given.place, action: 'guest.remove', values: { confirm: given.vmid, ...given.options } }]
    );
  },
};
