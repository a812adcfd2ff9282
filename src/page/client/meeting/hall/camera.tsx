import type { JSX } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import { t } from './texts.ts'

type Detector = { detect: (source: HTMLVideoElement) => Promise<{ rawValue: string }[]> }
const { BarcodeDetector } = globalThis as {
  BarcodeDetector?: new (options: { formats: string[] }) => Detector
}

/** Browsers give a camera only to pages with HTTPS, and not all of them read codes. */
export const canScan = BarcodeDetector !== undefined && navigator.mediaDevices !== undefined

const lookEveryMs = 250

/** Shows what the camera sees, and passes on each QR code that differs from the last. */
export function Camera({ onRead }: { onRead: (text: string) => void }): JSX.Element {
  const video = useRef<HTMLVideoElement>(null)
  const latest = useRef(onRead)
  latest.current = onRead
  const [hasFailed, fail] = useState(false)
  useEffect(() => {
    const closed = new AbortController()
    const watch = async (shown: HTMLVideoElement, detector: Detector): Promise<void> => {
      const stream = await navigator.mediaDevices.getUserMedia({ video: { facingMode: 'environment' } })
      try {
        shown.srcObject = stream
        let last = ''
        while (!closed.signal.aborted) {
          const [code] = shown.readyState >= shown.HAVE_CURRENT_DATA ? await detector.detect(shown) : []
          if (code && code.rawValue !== last) latest.current((last = code.rawValue))
          await new Promise((resolve) => setTimeout(resolve, lookEveryMs))
        }
      } finally {
        for (const track of stream.getTracks()) track.stop()
      }
    }
    const start = async (): Promise<void> => {
      if (video.current && BarcodeDetector)
        await watch(video.current, new BarcodeDetector({ formats: ['qr_code'] }))
    }
    start().catch(() => fail(true))
    return () => closed.abort()
  }, [])
  return hasFailed ? (
    <p class="alarm" role="alert">
      {t('door.noCamera')}
    </p>
  ) : (
    <video ref={video} class="hall-camera" aria-label={t('door.camera')} autoplay muted playsInline />
  )
}
