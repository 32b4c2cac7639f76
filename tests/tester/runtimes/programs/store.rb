# The node of store.py, in Ruby.
require 'json'
require 'monitor'
require 'securerandom'
require 'timeout'

$stdout.sync = true
$lock = Monitor.new
$store = {}
$forwarded = {}
$forward_id = 0

def send_message(dest, body)
  $lock.synchronize { puts JSON.generate({ src: $me, dest: dest, body: body }) }
end

def apply(body)
  type, key = body['type'], body['key']
  return { 'type' => 'error', 'code' => 20 } if type != 'write' && !$store.key?(key)
  return { 'type' => 'read_ok', 'value' => $store[key] } if type == 'read'
  return { 'type' => 'error', 'code' => 22 } if type == 'cas' && $store[key] != body['from']

  $store[key] = body[type == 'write' ? 'value' : 'to']
  { 'type' => "#{type}_ok" }
end

def handle(source, body)
  sleep rand(0.001..0.004)
  $lock.synchronize do
    if body.key?('in_reply_to')
      client, id = $forwarded.delete(body['in_reply_to'])
      send_message(client, body.merge('in_reply_to' => id)) if client
    elsif $me == 'n0'
      send_message(source, apply(body).merge('in_reply_to' => body['msg_id']))
    else
      $forwarded[$forward_id += 1] = [source, body['msg_id']]
      send_message('n0', body.merge('msg_id' => $forward_id))
    end
  end
end

def tick
  Timeout.timeout(rand(0.2..0.3)) { Queue.new.pop }
rescue Timeout::Error
  warn "tick #{(Time.now.to_f * 1000).to_i} #{'a'.hash} #{SecureRandom.hex(4)} #{Process.pid} #{Object.new}"
end

$stdin.each_line do |line|
  message = JSON.parse(line)
  if message['body']['type'] == 'init'
    $me = message['body']['node_id']
    send_message(message['src'], { type: 'init_ok', in_reply_to: message['body']['msg_id'] })
    Thread.new { loop { tick } }
  else
    Thread.new { handle(message['src'], message['body']) }
  end
end
