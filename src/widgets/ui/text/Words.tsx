/** @deprecated Use `InlineMarkdown` from `src/widgets/ui/text/InlineMarkdown.tsx`. */
export { InlineMarkdown as Words } from './InlineMarkdown.tsx';
