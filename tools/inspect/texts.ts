import de from '../../content/i18n/my-cluster.de.json' with { type: 'json' };
import en from '../../content/i18n/my-cluster.en.json' with { type: 'json' };
import { type Lang, textsFor } from '../../src/widgets/ui/frame/texts.ts';

export const inspectTexts = (lang: Lang) => textsFor(lang, { de, en });
