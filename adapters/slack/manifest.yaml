# The Slack app that adapters/slack expects. At https://api.slack.com/apps choose "Create New App",
# "From a manifest", and paste this file.
#
# By default the app uses Socket Mode, which needs no public address. Create an app-level token with the scope
# connections:write (Basic Information, App-Level Tokens) for SLACK_APP_TOKEN, and install the app for SLACK_BOT_TOKEN.
#
# To use HTTP instead, set socket_mode_enabled to false, put your address in the three places marked "HTTP", and use the
# signing secret (Basic Information) for SLACK_SIGNING_SECRET.
#
# To let other workspaces install the app, also fill in the line marked "Many workspaces". See docs/setup/slack.md.
_metadata:
  major_version: 1
  minor_version: 1
display_information:
  name: Quorum
  description: Practice for system design interviews with a judge that shows how your design fails.
  background_color: '#0072b2'
  long_description: >-
    Quorum helps your team prepare for distributed systems and system design interviews. It simulates Raft, sagas,
    network partitions, AWS services, and more, then shows a diagram of each run and which checks passed. It also offers
    daily questions, spaced repetition, mock interviews, and a leaderboard. Try /quorum simulate.
features:
  app_home:
    home_tab_enabled: true
    messages_tab_enabled: true
    messages_tab_read_only_enabled: false
  bot_user:
    display_name: Quorum
    always_online: true
  slash_commands:
    - command: /quorum
      # HTTP: url: https://quorum.example.org/slack/events
      description: Practice for system design interviews
      usage_hint: simulate | daily | mock start | leaderboard | help
      # Escaping makes #channel and @member references arrive with their IDs.
      should_escape: true
oauth_config:
  # Many workspaces: redirect_urls: [https://quorum.example.org/slack/oauth_redirect]
  scopes:
    bot:
      - app_mentions:read
      - channels:history
      - channels:read
      - chat:write
      - chat:write.public
      - commands
      - files:read
      - files:write
      - groups:history
      - groups:read
      - im:history
      - im:write
      - users:read
settings:
  event_subscriptions:
    # HTTP: request_url: https://quorum.example.org/slack/events
    bot_events:
      - app_home_opened
      - app_mention
      # The bot introduces itself when it is invited to a channel.
      - member_joined_channel
      # These events let the bot follow its own threads without being mentioned. It ignores other messages.
      - message.channels
      - message.groups
      - message.im
      - app_uninstalled
      - tokens_revoked
  interactivity:
    is_enabled: true
    # HTTP: request_url: https://quorum.example.org/slack/events
  # Leave this and token rotation off. Quorum rejects installations that use either.
  org_deploy_enabled: false
  socket_mode_enabled: true
  token_rotation_enabled: false
