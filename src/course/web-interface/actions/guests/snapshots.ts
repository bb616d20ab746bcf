/**
 * The buttons on a guest's Snapshots page: Take Snapshot, Rollback and Remove. A table row's id is the snapshot's
 * name.
 */
import { attachedDisks } from '#simulator/guests/disks.ts';
import { storageOf } from '#simulator/storage/volume-id.ts';
import { type Action, type Context, confirmation } from '../../action.ts';
import type { Field, Note } from '../../form.ts';
import {
  guestRequest,
  guestTitle,
  isRunning,
  readGuestCommand,
  selectedFile,
  selectedGuest,
  selectedId,
  selectedKind,
} from './guest.ts';
import { isDirectory, toggle } from './selectors.ts';

function snapshotWarnings(context: Context): Note[] {
  return attachedDisks(selectedFile(context).config)
    .filter(({ volume }) => isDirectory(context, storageOf(volume)))
    .map(({ volume }) => ({ mark: 'warning', text: `${volume}: ${context.text('rawInDirectory')}` }));
}

export const takeSnapshot: Action = {
  id: 'snapshot.take',
  label: 'takeSnapshot',
  showsTask: true,
  isEnabled: (context) => selectedGuest(context)?.template === 0,
  form(context) {
    const { text } = context;
    const { noun } = selectedKind(context);
    const memory: Field = { ...toggle('vmstate', text('includeRam'), true), isNotSimulated: true };
    const hasMemory = noun === 'VM' && isRunning(context);
    const memoryNotes: Note[] = hasMemory ? [{ mark: 'info', text: text('ramNotSaved') }] : [];
    return {
      title: `${text('create')}: ${noun}${selectedId(context)} ${text('snapshot')}`,
      fields: [
        {
          kind: 'text',
          name: 'snapname',
          label: text('name'),
          initial: '',
          isRequired: true,
          validate: (name) => (/^[a-z][\w-]+$/i.test(name) ? undefined : text('invalidSnapshotName')),
        },
        ...(hasMemory ? [memory] : []),
        { kind: 'lines', name: 'description', label: text('description'), initial: '' },
      ],
      notes: [...snapshotWarnings(context), ...memoryNotes],
      submit: text('takeSnapshot'),
    };
  },
  request: (context, { snapname = '', description = '' }) =>
    guestRequest(context, 'snapshot', [snapname], { description }),
  recognize(command) {
    const given = readGuestCommand(command, 'snapshot', { operands: 1, options: ['description'] });
    const values = { snapname: given?.operands[0] ?? '', ...given?.options };
    return given && [{ ...given.place, page: 'snapshots', action: 'snapshot.take', values }];
  },
};

function snapshotAction(id: string, verb: string, question: (context: Context) => string) {
  return {
    id,
    needsRow: true,
    showsTask: true,
    isEnabled: (context) => Object.hasOwn(selectedFile(context).snapshots, context.row ?? ''),
    form: (context) => confirmation(context, question(context)),
    request: (context) => guestRequest(context, verb, [context.row ?? '']),
    recognize(command) {
      const given = readGuestCommand(command, verb, { operands: 1 });
      return given && [{ ...given.place, page: 'snapshots', row: given.operands[0], action: id }];
    },
  } satisfies Partial<Action>;
}

export const rollBack: Action = {
  label: 'rollback',
  ...snapshotAction('snapshot.rollback', 'rollback', (context) => {
    const { text, row } = context;
    return `${guestTitle(context)} - ${text('rollback')} '${row}'? ${text('stateWillBeLost')}`;
  }),
};

export const removeSnapshot: Action = {
  label: 'remove',
  ...snapshotAction('snapshot.remove', 'delsnapshot', ({ text, row = '' }) =>
    text('removeEntry', { entry: row }),
  ),
};
