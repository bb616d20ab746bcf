/** Warns before an exam attempt starts if the browser cannot save it. */
import { TriangleAlert } from 'lucide-preact';
import { useMemo } from 'preact/hooks';
import { useLang } from '../../ui/frame/lang.ts';
import { hasStorageSpaceFor } from '../../ui/progress/storage-space.ts';
import { useProgress } from '../../ui/progress/useProgress.ts';
import { examTexts } from './texts.ts';

/** Storage needed for the answers and the longest practical run that is stored uncompressed. */
const ATTEMPT_CHARACTERS = 130_000;

export function StorageWarning() {
  const lang = useLang();
  const { isLoaded, problem } = useProgress();
  const lacksSpace = useMemo(() => isLoaded && !hasStorageSpaceFor(ATTEMPT_CHARACTERS), [isLoaded, problem]);
  if (problem !== 'newer' && problem !== 'unsaved' && !lacksSpace) return null;
  return (
    <p class="exam-prose exam-storage" role="alert">
      <TriangleAlert /> {examTexts(lang)(problem === 'newer' ? 'storageNewer' : 'storageFull')}
    </p>
  );
}
