/** The workbench's toolbar. With `isGuided` it replaces the site's header, so it also links to the home page. */
import { X } from 'lucide-preact';
import type { RenderableProps } from 'preact';
import { Button } from '../ui/controls/Button.tsx';
import { useLang } from '../ui/frame/lang.ts';
import { pagePath } from '../ui/frame/page-path.ts';
import type { WorkbenchProps } from './props.ts';
import { workbenchTexts } from './texts.ts';
import './toolbar.css';

export function Toolbar({ name, title, back, isGuided, onClose, children }: RenderableProps<WorkbenchProps>) {
  const lang = useLang();
  const close = workbenchTexts(lang)('close');
  return (
    <div class="wb-toolbar">
      <div class="wb-heading">
        {isGuided ? (
          <a class="wb-home" href={pagePath(lang, '')} translate={false}>
            Quorate
          </a>
        ) : null}
        {back ? (
          <a class="wb-back" href={back.href}>
            {back.label}
          </a>
        ) : null}
        <p class="wb-title" id={`${name}-title`}>
          {title}
        </p>
      </div>
      {children}
      {onClose ? (
        <Button isQuiet class="wb-close" aria-label={close} title={close} onClick={onClose}>
          <X />
        </Button>
      ) : null}
    </div>
  );
}
