/** Filter options of `/nodes/{node}/tasks`. */
import type { World } from '#simulator/cluster.ts';
import { splitList } from '#simulator/settings/values.ts';
import { enumValidator, type OptionDeclaration } from '../pve-cli/declaration.ts';
import { type TaskRow, tasksOfNode } from './tasks.ts';

const SOURCES = ['archive', 'active', 'all'];
const STATES = ['ok', 'error', 'warning', 'unknown'];
const DEFAULT_LIMIT = 50;

const count = { type: 'integer', minimum: 0 } as const;

export const taskOptions: readonly OptionDeclaration[] = [
  { name: 'errors', type: 'boolean', description: 'List only tasks that did not end with the status OK.' },
  {
    ...count,
    name: 'limit',
    description: `Maximum number of tasks to list. The default is ${DEFAULT_LIMIT}.`,
  },
  {
    name: 'since',
    type: 'integer',
    description: 'List only tasks that started at or after this time, in seconds since 1970.',
  },
  {
    name: 'source',
    type: 'string',
    valueText: `<${SOURCES.join(' | ')}>`,
    refuse: enumValidator(SOURCES),
    candidates: () => SOURCES,
    description: 'List finished tasks (archive, the default), running tasks (active) or both (all).',
  },
  { ...count, name: 'start', description: 'Number of tasks to skip at the start of the list.' },
  {
    name: 'statusfilter',
    type: 'string',
    isList: true,
    refuse: (state) =>
      STATES.includes(state.toLowerCase()) ? undefined : `invalid format - invalid status '${state}'`,
    candidates: () => STATES,
    description: 'List only tasks that ended with one of these results: ok, error, warning or unknown.',
  },
  {
    name: 'typefilter',
    type: 'string',
    description: 'List only tasks of this type, such as qmstart or vzdump.',
  },
  {
    name: 'until',
    type: 'integer',
    description: 'List only tasks that started at or before this time, in seconds since 1970.',
  },
  { name: 'userfilter', type: 'string', description: 'List only tasks that were started by this user.' },
  {
    name: 'vmid',
    type: 'integer',
    minimum: 100,
    maximum: 999_999_999,
    description: 'List only the tasks of the guest with this VMID.',
  },
];

/** Classifies a task's result for `statusfilter`. */
function stateOf({ status }: TaskRow): string {
  if (status === undefined || status === 'unexpected status') return 'unknown';
  if (status === 'OK') return 'ok';
  return status.startsWith('WARNINGS: ') ? 'warning' : 'error';
}

type Filter = Readonly<Record<string, string>>;

function isWanted(task: TaskRow, filter: Filter): boolean {
  const { userfilter = '', typefilter = task.type, vmid = task.id, since, until, statusfilter } = filter;
  if (!task.user.toLowerCase().includes(userfilter.toLowerCase())) return false;
  if (task.type !== typefilter || task.id !== vmid) return false;
  if (task.starttime < Number(since ?? 0) || task.starttime > Number(until ?? Infinity)) return false;
  if (filter.errors === '1') return stateOf(task) !== 'ok';
  return statusfilter === undefined || splitList(statusfilter.toLowerCase()).includes(stateOf(task));
}

/** A node's tasks that match the filter, newest first. By default only finished ones are listed. */
export function filteredTasks(world: World, node: string, filter: Filter): TaskRow[] {
  const { source = 'archive' } = filter;
  const tasks = tasksOfNode(world, node)
    .filter(({ endtime }) => source === 'all' || (source === 'active') === (endtime === undefined))
    .filter((task) => isWanted(task, filter))
    .map((task) => (task.endtime === undefined ? { ...task, status: 'RUNNING' } : task));
  const start = Number(filter.start ?? 0);
  return tasks.slice(start, start + Number(filter.limit ?? DEFAULT_LIMIT));
}
