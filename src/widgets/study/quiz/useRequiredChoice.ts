import type { TargetedSubmitEvent } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';

/**
 * Returns the props for a form with one group of radio buttons, and for each button. The buttons become `required` only
 * after an attempt without a choice, because screen readers call an empty required group invalid.
 */
export function useRequiredChoice(name: string, onChoose: (value: string) => void) {
  const [refused, setRefused] = useState<HTMLFormElement>();
  useLayoutEffect(() => void refused?.reportValidity(), [refused]);
  const onSubmit = (event: TargetedSubmitEvent<HTMLFormElement>) => {
    event.preventDefault();
    const value = new FormData(event.currentTarget).get(name);
    if (value === null) setRefused(event.currentTarget);
    else onChoose(String(value));
  };
  return { onSubmit, radio: { type: 'radio', name, required: refused !== undefined } as const };
}
