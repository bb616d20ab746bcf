/** The components shown while a node's browser tab is in front. They are downloaded when the first tab is opened. */
import './layout.css';

export { BrowserPane } from './BrowserPane.tsx';
export { SizeButtons } from './SizeButtons.tsx';
export { SmallPicture } from './SmallPicture.tsx';
