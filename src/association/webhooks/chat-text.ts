import type { WebhookConfig } from '../webhook-flags.ts'

/** Chats cut or split a longer text, and Discord refuses it. This leaves room for the link. */
export const maxTextFor = ({ url }: WebhookConfig): number =>
  /(?:^|\.)discord(?:app)?\.com$/.test(new URL(url).hostname) ? 1800 : 3500

const lookalikes: Readonly<Record<string, string>> = {
  '@': '＠',
  '<': '‹',
  '>': '›',
  '[': '(',
  ']': ')',
  '&': '&amp;',
}

/**
 * Makes one line that mentions nobody and disguises no link. Slack does both with angle brackets. Mattermost uses @ and
 * Markdown, and would turn an escaped character back, so the characters are replaced.
 */
export const chatLine = (text: string): string =>
  text.replace(/[@<>[\]&]/g, (character) => lookalikes[character] ?? '').replace(/\s+/g, ' ')
