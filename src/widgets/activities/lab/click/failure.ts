import { requestError } from '#shell/requests.ts';
import type { ShellWorld } from '#shell/types.ts';
import type { LabController } from '../lab-controller.ts';
import { clickTexts } from './texts.ts';

/**
 * Returns generic advice after a failed web interface request, unless the lab shows its own warning. Gives none once
 * the goals are met, because a rejected request is then part of the lesson.
 */
export function failureAdvice(controller: LabController, world: ShellWorld): string | undefined {
  const { isReached, warnings } = controller.view.peek();
  const last = controller.inputs.findLast(({ kind }) => kind === 'shell.request' || kind === 'shell.line');
  const request = world.shell.requests?.at(-1);
  if (isReached || warnings.length > 0 || last?.kind !== 'shell.request' || !request?.exitCode)
    return undefined;
  const isPassword = requestError(world, request)?.includes('401 authentication failure');
  return clickTexts(controller.lab.lang)(isPassword ? 'wrongPassword' : 'refused');
}
