/** For explorables whose state is the list of actions taken so far. The link stores that list. */
import { useState } from 'preact/hooks';
import { type SettingsCodec, useLinkedSettings } from '../frame/useLinkedSettings.ts';

type Action = readonly (string | number)[];

/** Keeps a link short enough to paste. */
export const ACTIONS_MAX = 200;

const tokenOf = (action: Action) => action.join('.');

export function actionCodec<One extends Action>(
  id: string,
  initial: readonly One[],
  allowed: readonly One[],
): SettingsCodec<readonly One[]> {
  const byToken = new Map(allowed.map((action) => [tokenOf(action), action]));
  return {
    id,
    initial,
    encode: (actions) => ({ do: actions.map(tokenOf).join('_') }),
    decode: (fields) => {
      const tokens = fields.do?.split('_');
      if (!tokens || tokens.length > ACTIONS_MAX) return null;
      const actions = tokens.map((token) => byToken.get(token)).filter((action) => action !== undefined);
      return actions.length === tokens.length ? actions : null;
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
    /** Was the last action refused because the list is full? */
    isFull: refusedAt === actions,
    run: (action: One) =>
      actions.length < ACTIONS_MAX ? linked.change([...actions, action]) : setRefusedAt(actions),
  };
}
