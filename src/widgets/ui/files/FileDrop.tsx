/** A file picker button that also accepts files dropped anywhere on the page. Use at most one per page. */
import { Upload } from 'lucide-preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { Button } from '../controls/Button.tsx';
import { useLang } from '../frame/lang.ts';
import './file-drop.css';
import { fileTexts } from './texts.ts';

/** With `isMultiple`, the file picker lets the user select several files at once. */
interface Props {
  readonly label: string;
  readonly accept: string;
  readonly isMultiple?: boolean;
  readonly onFiles: (files: readonly File[]) => void;
}

export function FileDrop({ label, accept, isMultiple = false, onFiles }: Props) {
  const lang = useLang();
  const picker = useRef<HTMLInputElement>(null);
  const latest = useRef(onFiles);
  latest.current = onFiles;
  const [state, setState] = useState<'loading' | 'ready' | 'dragging'>('loading');
  useEffect(() => {
    const onDrag = (event: DragEvent) => {
      if (!event.dataTransfer?.types.includes('Files')) return;
      // Prevent the browser from leaving the page to show the file.
      event.preventDefault();
      setState(event.type === 'dragover' ? 'dragging' : 'ready');
      if (event.type === 'drop') latest.current([...event.dataTransfer.files]);
    };
    const listening = new AbortController();
    for (const type of ['dragover', 'dragleave', 'drop'] as const)
      addEventListener(type, onDrag, { signal: listening.signal });
    setState('ready');
    return () => listening.abort();
  }, []);
  return (
    <div class="file-drop" data-state={state}>
      <Button disabled={state === 'loading'} onClick={() => picker.current?.click()}>
        <Upload /> {label}
      </Button>
      <span>{fileTexts(lang)(isMultiple ? 'drop.other' : 'drop.one')}</span>
      <input
        ref={picker}
        type="file"
        accept={accept}
        multiple={isMultiple}
        hidden
        onChange={({ currentTarget: input }) => {
          const files = [...(input.files ?? [])];
          // Choosing the same file again must fire another event.
          input.value = '';
          if (files.length > 0) onFiles(files);
        }}
      />
    </div>
  );
}
