/** What the workbench shows while a node's browser tab is in front. It is downloaded when the first one is opened. */
import './layout.css';

export { BrowserPane } from './BrowserPane.tsx';
export { SizeButtons } from './SizeButtons.tsx';
export { SmallPicture } from './SmallPicture.tsx';
