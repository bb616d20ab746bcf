/** A hook and a URL codec for widgets whose state is the list of actions taken so far. */
import { useState } from 'preact/hooks';
import { type SettingsCodec, useLinkedSettings } from '../frame/useLinkedSettings.ts';
import { list } from './link-fields.ts';

type Action = readonly (string | number)[];

/** The maximum number of actions, which keeps a link short enough to paste. */
export const ACTIONS_MAX = 200;

/** Represents the empty list, because a field without a value indicates a truncated link. */
const NO_ACTIONS = 'none';

const tokenOf = (action: Action) => action.join('.');

export function actionCodec<One extends Action>(
  id: string,
  initial: readonly One[],
  allowed: readonly One[],
): SettingsCodec<readonly One[]> {
  const byToken = new Map(allowed.map((action) => [tokenOf(action), action]));
  const actions = list<One>(
    { read: (token) => byToken.get(token) ?? null, write: tokenOf },
    '_',
    ACTIONS_MAX,
  );
  return {
    id,
    initial,
    encode: (taken) => ({ do: actions.write(taken) || NO_ACTIONS }),
    decode: (fields) => {
      if (fields.do === NO_ACTIONS) return [];
      return fields.do ? actions.read(fields.do) : null;
    },
  };
}

export function useActionLog<One extends Action>(codec: SettingsCodec<readonly One[]>) {
  const linked = useLinkedSettings(codec);
  const actions = linked.settings;
  const [refusedAt, setRefusedAt] = useState<readonly One[]>();
  return {
    linked,
    actions,
    /** Whether the last action was rejected because the list is full. */
    isFull: refusedAt === actions,
    run: (action: One) =>
      actions.length < ACTIONS_MAX ? linked.change([...actions, action]) : setRefusedAt(actions),
  };
}
