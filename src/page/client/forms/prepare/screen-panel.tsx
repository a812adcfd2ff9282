import type { JSX } from 'preact'
import { hallAddress } from '../../live/addresses.ts'
import { Panel, type PanelProps } from './panel.tsx'
import { t } from '../rules/texts.ts'

export const ScreenPanel = ({ onClose }: PanelProps): JSX.Element => (
  <Panel title={t('screen')} onClose={onClose}>
    <p>{t('screen.more')}</p>
    <p>
      <a href={hallAddress} target="_blank" rel="noopener">
        {t('screen.open')}
      </a>
    </p>
    <p class="hint">{t('screen.key')}</p>
  </Panel>
)
