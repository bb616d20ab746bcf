/** The dialog that asks before work on a simulated cluster is discarded. It has its own root, since a scene has none. */
import { render } from 'preact';
import de from '#content/i18n/discard.de.json' with { type: 'json' };
import en from '#content/i18n/discard.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { textsFor } from '#i18n/texts.ts';
import { Confirm } from '../../ui/controls/Confirm.tsx';
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import type { DiscardTopic } from './work-guard.ts';

interface Props {
  readonly topic: DiscardTopic;
  readonly onAnswer: (isAgreed: boolean) => void;
}

const Question = withErrorBoundary(({ topic, onAnswer }: Props) => {
  const text = textsFor(useLang(), { de, en });
  return (
    <Confirm
      text={(key) => text(key === 'cancel' && topic === 'rewound' ? 'rewound.cancel' : key)}
      title={text(`${topic}.title`)}
      warning={text(`${topic}.warning`)}
      action={text(`${topic}.action`)}
      onAnswer={onAnswer}
    />
  );
});

export function askToDiscard(topic: DiscardTopic, lang: Lang): Promise<boolean> {
  const { promise, resolve } = Promise.withResolvers<boolean>();
  const root = (document.fullscreenElement ?? document.body).appendChild(document.createElement('div'));
  const onAnswer = (isAgreed: boolean): void => {
    render(null, root);
    root.remove();
    resolve(isAgreed);
  };
  render(<Question lang={lang} topic={topic} onAnswer={onAnswer} />, root);
  return promise;
}
