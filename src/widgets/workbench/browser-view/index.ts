/**
 * The components shown while the workbench displays a node's web interface. They are downloaded when one is first
 * opened.
 */
import './layout.css';

export { BrowserPane } from './BrowserPane.tsx';
export { SmallPicture } from './SmallPicture.tsx';
