// A node in Rust whose threads print what could differ between two runs. It refuses every request.
use std::collections::HashSet;
use std::io::BufRead;
use std::sync::mpsc;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

fn field<'a>(line: &'a str, name: &str) -> &'a str {
    let (_, rest) = line.split_once(&format!("\"{name}\":")).unwrap();
    rest.split([',', '}']).next().unwrap()
}

fn main() {
    let (sender, receiver) = mpsc::channel::<String>();
    std::thread::spawn(|| loop {
        std::thread::sleep(Duration::from_millis(250));
        let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap();
        let order: HashSet<char> = "abcdef".chars().collect();
        eprintln!("tick {} {order:?} {} {:p}", now.as_millis(), std::process::id(), &order);
    });
    std::thread::spawn(move || loop {
        if let Ok(line) = receiver.recv_timeout(Duration::from_millis(100)) {
            let answer = if field(&line, "type") == "\"init\"" { "\"init_ok\"" } else { "\"error\",\"code\":11" };
            let (me, client, id) = (field(&line, "dest"), field(&line, "src"), field(&line, "msg_id"));
            println!("{{\"src\":{me},\"dest\":{client},\"body\":{{\"type\":{answer},\"in_reply_to\":{id}}}}}");
        }
    });
    for line in std::io::stdin().lock().lines() {
        sender.send(line.unwrap()).unwrap();
    }
}
